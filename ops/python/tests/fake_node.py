"""A node in this process, which follows the protocol of dev.starling.ops.member and lets a test post the records."""
import json
import math
import mmap
import os
import struct
import types

import numpy as np

from starling import StarlingError
from starling import _shared_file as header

SLOTS = 8
INBOX, OUTBOX = 4096, 8192
VALUES = 12288


class FakeNode:
    """Stands in for `NodeProcess`. Each queue has one region of values per slot."""

    def __init__(self, command, file, layout, donor=None, refusal=None):
        self.command, self.layout = command, json.loads(json.dumps(layout))
        self.process = types.SimpleNamespace(pid=0, poll=lambda: None, kill=lambda: None)
        self.is_stopped = False
        self._donor, self._refusal = donor, refusal
        self.offsets, self.length = [], 0
        for tensor in layout["tensors"] + layout["copied"]:
            self.offsets.append(self.length)
            self.length += math.ceil(math.prod(tensor["shape"]) / 16) * 16
        self.mixed_length = [*self.offsets, self.length][len(layout["tensors"])]
        self._capacity = SLOTS * self.length
        self._bytes = VALUES + 8 * self._capacity
        os.ftruncate(file.fileno(), self._bytes)
        self._memory = mmap.mmap(file.fileno(), self._bytes)
        self.words = memoryview(self._memory)[:header.HEADER_BYTES].cast("q")
        self.doubles = memoryview(self._memory)[:header.HEADER_BYTES].cast("d")
        self._inbox, self._outbox = np.frombuffer(self._memory, np.float32, offset=VALUES).reshape(2, SLOTS, -1)
        self.words[header.STEP_LIMIT] = 2 ** 62
        self.words[header.RANK_SIZE] = 1

    def await_event(self, name, meanwhile=lambda: None):
        if name == "mapped":
            def queue(records, values):
                return {"records": records, "values": values, "slots": SLOTS, "capacity": self._capacity}
            return {"version": 2, "bytes": self._bytes, "offsets": self.offsets, "length": self.length,
                    "inbox": queue(INBOX, VALUES), "outbox": queue(OUTBOX, VALUES + 4 * self._capacity)}
        assert self.words[header.LOADED] == 1
        if self._refusal:
            self.words[header.ENDED] = "has finished" in self._refusal
            raise StarlingError(self._refusal)
        self.doubles[header.PROGRESS] = self.words[header.RESUMED_PROGRESS]
        if self._donor is not None:
            for offset in range(0, self.length, 7):
                self.assign(offset, self._donor[offset:offset + 7])
                meanwhile()
        adopted = self._donor is not None
        return {"address": "127.0.0.1:1", "adopted": adopted, "donor": "127.0.0.1:2" if adopted else None}

    def stop(self):
        self.is_stopped = True

    def add(self, offset, values):
        self._post(offset, values, header.MOVE)

    def assign(self, offset, values):
        self._post(offset, values, 1)

    def _post(self, offset, values, kind):
        number = self.words[header.INBOX_POSTED]
        assert number - self.words[header.INBOX_DONE] < SLOTS
        slot = number % SLOTS
        self._inbox[slot, :len(values)] = values
        struct.pack_into("<4q", self._memory, INBOX + 64 * slot, offset, len(values), slot * self.length, kind)
        self.words[header.INBOX_POSTED] += 1

    def request(self, offset=0, count=None, kind=0):
        """Posts a read. Returns a function that gives its values, steps and moves, or None while it is unserved."""
        count = self.length - offset if count is None else count
        number = self.words[header.OUTBOX_POSTED]
        slot = number % SLOTS
        self._outbox[slot, :count] = np.nan
        struct.pack_into("<4q", self._memory, OUTBOX + 64 * slot, offset, count, slot * self.length, kind)
        self.words[header.OUTBOX_POSTED] += 1

        def answer():
            if self.words[header.OUTBOX_DONE] > number:
                return self._outbox[slot, :count].copy(), *struct.unpack_from(
                    "<2q", self._memory, OUTBOX + 64 * slot + 24)
        return answer

    def read(self, member, offset=0, count=None):
        """Returns a fragment as it is after an empty step of the member."""
        answer = self.request(offset, count)
        with member.step():
            pass
        return answer()[0]
