"""How a test program ends: what is wrong stands in its last line, below whatever was logged."""

import sys
import unittest

import sampling


def reason(trace):
    """The exception's own line, which is the first below the places it came by."""
    lines = trace.splitlines()
    last_place = max((i for i, line in enumerate(lines) if line.startswith("  File ")), default=-1)
    below = (line for line in lines[last_place + 1:] if line and not line.startswith(" "))
    return next(below, lines[-1])


def main():
    result = unittest.main(exit=False, testLoader=sampling.Loader()).result
    wrong = result.failures + result.errors
    if wrong:
        test, trace = wrong[0]
        print("%d failed, first %s: %s" % (len(wrong), test.id(), reason(trace)), file=sys.stderr)
    sys.exit(0 if result.wasSuccessful() else 1)
