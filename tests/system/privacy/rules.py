"""The exceptions to the privacy rule. Any text not named here is personal, and only the manager may
read it."""

# The texts that are meant for everybody: for each kind of op, the JSON members that hold them.
PUBLISHED = {
    "edit": "edits",
    "post": "texts zh en",
    "posting_change": "texts zh en",
    "posting_step": "texts zh en",
    "concern_words": "texts zh en",
    "offer_enter": "what what_en employer place pay",
    "recap": "words",
    "session_off": "texts note en",
    # The names of staff, kiosks, devices and a provider's templates.
    "member": "name",
    "kiosk_name": "name",
    "sensor_attach": "code",
    "channel_templates": "text call",
}
# The kiosk's text boxes whose text is public: those of the content editor, and that for the notice
# that the kiosk is out of use.
PUBLISHED_BOXES = {"field.zh", "field.en", "field.pause"}

# What readers other than the manager may see, as glob patterns for an op's kind and a field's name.
# Texts of confidential requests and events are never allowed.
AT_THE_DESK = ("book *", "entrust *", "lend *")
TOLD = ("reply text", "reply note", "done note", "refuse note", "delay note", "transfer note",
        "redo note", "reopen note", "take note", "work note", "posting_remove words",
        "job_finish note")
MAY_READ = {
    "a visitor": (),
    "the hall's television": (),
    "the slip's holder": TOLD,
    "the holder of a merged slip": (),
    # A building's representative (warden) may read the names of the older residents in her care.
    # test_counter_warden checks that she cannot read others.
    "a warden": ("resident name", "resident f.name"),
    "a party": ("job_pass words",),
    "a party with the resident's agreement": ("job_pass words", "job_finish note", "file f.name",
                                              "file phone", "file f.a.door.words"),
    "another station's manager": (),
    "a greeter": AT_THE_DESK,
    "an officer of no grid": AT_THE_DESK + ("offer_enter *", "volunteer *", "roster_* *",
                                            "supplement *", "use_day *"),
    "a system without the right personal": (),
}
# These roles may take a request, so they may also read the waiting requests that waiting.py
# identifies.
CLERKS = ("a greeter", "an officer of no grid")
# When staff file a request for a resident of the register, these fields are copied into it as its
# contact.
COPIED_INTO_REQUESTS = ("resident f.name", "resident f.phone")
# With the resident's consent, a transfer of her record shows these fields to the new station, and
# only on TRANSFER_PAGES.
TRANSFERRED = ("care_move f.address", "resident name", "resident f.name", "resident f.phone",
               "resident f.contact", "resident f.contact_phone")
TRANSFER_PAGES = ("/counter/ledger*/moves", "/counter/ledger*/moves/*")

# Not even a manager is shown these: a messaging provider's account, and phone numbers that are only
# used for matching.
NEVER_SHOWN = ("channel_add *", "card *", "card_stop *", "entrust field.phone")

# Fields whose marker ends up in no op, as patterns for "PAGE FIELD". These are searches; a chat
# robot's form, whose URL must be on its provider's host; and values that are only compared: a
# card's code and phone number, and the number typed with a slip's short code. Imports make no op
# either, because a marker is not a valid list of errands or residents.
NOT_STORED = ("* find", "* filter.find", "* who", "/counter/rights* *",
              "/counter/ledger/messages/* secret.url",
              "/counter/ledger/messages/*/dingtalk* *", "/counter/ledger/messages/*/feishu* *",
              "/counter/shelf* code", "/counter/ledger/cards* *",
              "/counter/ledger/card_link/* f.card", "/S/*/services/errands q",
              "/counter/errands table", "/counter/ledger/people/import* table",
              "/S/*/mine/code second")
