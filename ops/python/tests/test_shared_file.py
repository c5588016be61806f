"""The order of the trainer's accesses to the shared file. No x86 machine can show a missing fence."""
from starling import _shared_file as header


def test_fences_surround_a_store_and_follow_a_load(monkeypatch):
    memory = bytearray(header.HEADER_BYTES)
    at_fences = []
    monkeypatch.setattr(header, "fence", lambda: at_fences.append(memory[8 * header.FINISH]))
    header.Header(memoryview(memory)).words[header.FINISH] += 1
    assert at_fences == [0, 0, 1]
