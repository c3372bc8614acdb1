/* Marks a staff phone, so that a slip which its camera scans opens the check-in (hub/form/staff_phone.h).
   A desk's computer keeps opening a resident's link as she sees it. */
"use strict";

if (document.body.classList.contains("staff") && matchMedia("(max-width: 52rem), (pointer: coarse)").matches) {
  document.cookie = "yizhan_staff_phone=1; Path=/; SameSite=Lax" + (location.protocol === "https:" ? "; Secure" : "");
  /* Hide the hint about scanning receipts if their QR codes link to another origin, to which the
   * browser sends neither the staff phone's marker cookie nor its login cookie. */
  for (const hint of document.querySelectorAll("#scan-hint")) {
    hint.hidden = new URL(hint.dataset.slips).origin !== location.origin;
  }
}
