"""Decides, independently of the hub's code, which requests every clerk of the station may read."""

import json
import re

COMPLAINT = re.compile(r'"complaint[".]')


def is_for_every_clerk(rows, ticket):
    """Returns whether the request is untaken, and is neither confidential, nor of an ordinary kind
    with a confidential kind's title, nor a complaint about staff. `rows` runs a query in the hub's
    database, and returns a list."""
    found = rows("SELECT r.kind, o.body, r.corrected_body FROM request r JOIN op o ON o.n = r.op"
                 " WHERE r.ticket = ? AND r.state = 'filed'", ticket or "")
    if not found:
        return False
    request = found[0]
    forms = {row["id"]: json.loads(row["body"])
             for row in rows("SELECT id, body FROM content WHERE kind LIKE 'request%'")}
    form = forms.get(request["kind"], {})  # The form of a clerk's note is not in the content.
    titles = {other["shown"]["zh"] for other in forms.values() if other.get("confidential")}
    is_twin = form and form["name"]["zh"] in titles
    answers = request["body"] + request["corrected_body"]
    is_about_staff = COMPLAINT.search(answers) and '"terminal"' not in answers
    return not (form.get("confidential") or is_twin or is_about_staff)
