"""The records of the shared file, and the order of accesses to it. No x86 machine can show a missing fence."""
import struct

from starling import _shared_file as header


def test_fences_surround_a_store_and_follow_a_load(monkeypatch):
    memory = bytearray(header.HEADER_BYTES)
    at_fences = []
    monkeypatch.setattr(header, "fence", lambda: at_fences.append(memory[8 * header.FINISH]))
    header.Header(memoryview(memory)).words[header.FINISH] += 1
    assert at_fences == [0, 0, 1]


def test_records_are_joined_only_if_they_continue_each_other_in_the_model_and_in_the_file():
    records = [(0, 2, 0, 0), (2, 3, 2, 0), (5, 1, 5, 0), (6, 1, 6, 1), (7, 1, 0, 1), (0, 1, 1, 1), (1, 1, 2, 1)]
    memory = memoryview(bytearray(1024))
    for number, record in enumerate(records, 5):
        struct.pack_into("<4q", memory, 64 * (number % 8), *record)
    struct.pack_into("<8f", memory, 512, *range(8))
    queue = header.Queue(memory, {"records": 0, "slots": 8, "values": 512, "capacity": 8})
    assert [(end, offset, values.cast("f").tolist(), kind) for end, offset, values, kind in queue.fragments(5, 11)] == [
        (8, 0, [0, 1, 2, 3, 4, 5], 0), (9, 6, [6], 1), (10, 7, [0], 1), (11, 0, [1], 1)]
