/* Shows a follow-up question only after the answer that triggers it. It runs after
 * conditions.js. */
for (const form of document.querySelectorAll("form.ask")) followConditions(form);
