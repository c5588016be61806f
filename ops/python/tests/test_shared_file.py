"""The order of the trainer's accesses to the shared file. No x86 machine can show a missing fence."""
from starling import _shared_file as header


def test_fences_surround_a_store_and_follow_a_load(monkeypatch):
    with header.create_file(None) as file:
        file.truncate(header.HEADER_BYTES)
        shared = header.SharedFile(file, {"version": header.VERSION, "bytes": header.HEADER_BYTES})
        at_fences = []
        monkeypatch.setattr(header, "fence", lambda: at_fences.append(shared.memory[8 * header.FINISH]))
        shared.words[header.FINISH] += 1
        assert at_fences == [0, 0, 1]
