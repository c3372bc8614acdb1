"""The tests' browser fails on every uncaught script error, and on nothing else."""

import os
import unittest

from chromium import Chromium


class ScriptErrors(unittest.TestCase):
    def visit(self, browser, script):
        browser.open("data:text/html,<script>document.title = 'ran'; %s</script>" % script)
        browser.ask("Runtime.evaluate", awaitPromise=True,
                    expression="new Promise(done => setTimeout(done, 100))")
        self.assertEqual(browser.value("document.title"), "ran")

    def test_errors_of_earlier_pages_are_reported(self):
        browser = Chromium((400, 300), os.devnull)
        try:
            self.visit(browser, "null.first")
            self.visit(browser, "Promise.reject(new Error('second'))")
            self.visit(browser, "try { null.caught } catch {}")
        finally:
            with self.assertRaises(AssertionError) as raised:
                browser.close()
        self.assertRegex(str(raised.exception), r"(?s)TypeError.*first.*Error: second")
        self.assertNotIn("'caught'", str(raised.exception))


if __name__ == "__main__":
    unittest.main()
