"""A student's hours are noted at the counter's PC, whose page then prints as a certificate."""

import os

from pages import PageTest

import ending  # pages knows where these are
from stage import ROOT


def part(name):
    return '[data-part="%s"]' % name


class CertificateTest(PageTest):
    def test_from_the_name_to_the_paper(self):
        self.begin(count=0, content=os.path.join(ROOT, "kiosk-config"))
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.list_pages()
        for name in ("volunteers", "volunteers.add"):
            browser.follow(part(name))
        browser.click(part("field.name"))
        browser.type("陈晓")
        browser.click("label:has(%s)" % part("kind.student"))
        for name in ("volunteer.save", "volunteer.1.hours"):
            browser.follow(part(name))
        for name in ("what.team-service", "day.2027-01-11"):
            browser.follow("label:has(%s)" % part(name))
        browser.run("document.querySelector('%s').value = 150" % part("field.minutes"))
        for name in ("hours.save", "volunteer.1.paper"):
            browser.follow(part(name))
        paper = browser.run("document.querySelector('.paper').textContent")
        for words in ("社会实践证明", "陈晓", "1 次，共 2.5 小时", "盖章处"):
            self.assertIn(words, paper)


if __name__ == "__main__":
    ending.main()
