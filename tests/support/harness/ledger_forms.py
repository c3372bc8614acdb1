"""Submits the forms of the staff pages under /counter/ledger, as a browser without JavaScript
does."""

import html
import re


def read_attributes(tag):
    return {name: html.unescape(value)
            for name, value in re.findall(r' ([\w-]+)(?:="([^"]*)")?', tag)}


def read_values(markup):
    values = {}
    for one in map(read_attributes, re.findall(r"<input[^>]*>", markup)):
        if "name" in one and (one.get("type") not in ("radio", "checkbox") or "checked" in one):
            values[one["name"]] = one.get("value", "")
    for tag, options in re.findall(r"(<select[^>]*>)(.*?)</select>", markup, re.DOTALL):
        offered = [read_attributes(one) for one in re.findall(r"<option[^>]*>", options)]
        chosen = [one for one in offered if "selected" in one] or offered
        values[read_attributes(tag)["name"]] = chosen[0]["value"]
    return values


def fill(client, page, part, values):
    """Submits the page's form whose field "part" has the value `part`, with `values` overriding its
    fields."""
    markup = next(one for one in re.findall(r"<form .*?</form>", page.body.decode(), re.DOTALL)
                  if 'name="part" value="%s"' % part in one)
    form = next(one for one in page.forms if one.action == "/counter/ledger")
    return client.submit(form, {**read_values(markup), "part": part, **values})


def tick(client, page, tool, *ids):
    """Ticks the residents with these ids in the residents' register, and presses the button of the
    bulk action `tool`."""
    return fill(client, page, "ticked." + tool, {"tick." + one: "1" for one in ids})


def names(page):
    """The names of the rows of a table."""
    heads = re.findall(r'<th scope="row">(.*?)</a>', page.body.decode())
    return [re.sub(r"<[^>]*>", "", one) for one in heads]
