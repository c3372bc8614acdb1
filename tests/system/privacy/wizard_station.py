"""A station as the wizard leaves it, with its kiosk and its pages for phones."""

import re

import hall_television
import plain_client
import stations


def start(stage, answers):
    """Starts a hub with a station made from these wizard answers. Returns the station, whose client
    is signed in as its manager, and its kiosk."""
    own = stations.start_empty_hub(stage)
    own.hub.stop()
    own.hub.options = ["--phones", "on", *hall_television.make_options()]
    own.hub.public_url = "https://yizhan.example"
    own.hub.start()
    own.client = plain_client.Client(own.hub.port)
    own.client.sign_in(own.manager)
    own.id = stations.answer_wizard(own.client, answers)
    return own, own.start_kiosk()


def list_forms(own):
    """The path of each form that a phone can send."""
    page = plain_client.Client(own.hub.port).get("/R/" + own.id).body.decode()
    return list(dict.fromkeys(re.findall(r"/R/%s/[\w-]+" % own.id, page)))
