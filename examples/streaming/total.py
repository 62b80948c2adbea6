"""A reducer or combiner: adds the numbers of each key. Equal keys arrive one after another."""
import sys
from itertools import groupby
from operator import itemgetter

pairs = (line.split(b"\t") for line in sys.stdin.buffer)
for key, group in groupby(pairs, key=itemgetter(0)):
    sys.stdout.buffer.write(b"%s\t%d\n" % (key, sum(int(number) for _, number in group)))
