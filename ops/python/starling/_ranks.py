"""Connects the ranks of a process group on one machine to the first of them, the leader."""
from __future__ import annotations

import contextlib
import mmap
import os
import pickle
import socket
import struct
import uuid
import weakref
from typing import Any

from ._errors import StarlingError
from ._shared_file import create_file

BUFFER_BYTES = 4 << 20
MAX_MESSAGE_BYTES = 1 << 16
SAME_CALLS = "all ranks must make the same steps, and call finish(), mean() and load_state_dict() together"


class Channel:
    """Carries small objects to and from one other rank."""

    def __init__(self, connection: socket.socket, rank: int) -> None:
        connection.settimeout(None)
        self._connection = connection
        self._rank = rank
        _SOCKETS.add(connection)

    def send(self, message: object) -> None:
        try:
            self._connection.send(pickle.dumps(message), socket.MSG_NOSIGNAL)
        except OSError as error:
            raise self._lost() from error

    def receive(self) -> Any:
        with contextlib.suppress(OSError):
            if message := self._connection.recv(MAX_MESSAGE_BYTES):
                return pickle.loads(message)
        raise self._lost()

    def close(self) -> None:
        with contextlib.suppress(OSError):
            self._connection.shutdown(socket.SHUT_RDWR)  # Unlike close, this wakes a thread that waits.
        self._connection.close()

    def _lost(self) -> StarlingError:
        return StarlingError(f"rank {self._rank} of the process group has ended, failed or left: {SAME_CALLS}")


class Ranks:
    """Unix sockets between the leader and each follower, and a buffer that all ranks share.

    The process group is used only to set these up. Its collectives would need the GPU under NCCL, would time out while
    the leader waits for other machines, and could not be used by a background thread.

    Attributes:
        training: channels of the training thread. The leader has one for each follower, and a follower has one.
        background: the same for the thread that gives the model to a newcomer.
    """

    def __init__(self, process_group: Any) -> None:
        import torch.distributed as dist
        if not (dist.is_available() and isinstance(process_group, dist.ProcessGroup)):
            raise TypeError(f"process_group is a {type(process_group).__name__}, but must be a ProcessGroup of which "
                            "this process is a rank, such as torch.distributed.group.WORLD or mesh.get_group()")
        self._group = process_group
        self.index: int = dist.get_rank(process_group)
        self.count: int = dist.get_world_size(process_group)
        self.global_ranks: list[int] = self.gather(dist.get_rank())
        self.training: list[Channel] = []
        self.background: list[Channel] = []
        self.buffer = memoryview(b"")

    def gather(self, value: Any) -> list[Any]:
        """Returns the values of all ranks, which must call it together."""
        import torch.distributed as dist
        values: list[Any] = [None] * self.count
        dist.all_gather_object(values, value, self._group)
        return values

    def connect(self) -> None:
        address = f"\0starling-{uuid.uuid4().hex}"
        with contextlib.ExitStack() as cleanup:
            own = cleanup.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET))
            own.settimeout(None)
            if self.index == 0:
                own.bind(address)
                own.listen()
            address = self.gather(address)[0]
            is_connected = self.index == 0 or own.connect_ex(address) == 0
            if self.index and is_connected:
                own.send(b"%d" % self.index)
            if not all(connected := self.gather(is_connected)):
                raise StarlingError(f"rank {connected.index(False)} of process_group is on another machine than rank "
                                    "0, or in another container: pass a group with the ranks of one machine")
            if self.index == 0:
                self._accept_followers(own)
            else:
                self._follow(own)
                cleanup.pop_all()

    def _accept_followers(self, listener: socket.socket) -> None:
        with create_file(None) as file:
            os.posix_fallocate(file.fileno(), 0, BUFFER_BYTES)
            self.buffer = memoryview(mmap.mmap(file.fileno(), BUFFER_BYTES))
            while len(self.training) < self.count - 1:
                connection, _ = listener.accept()
                # Any user can connect to an abstract address.
                _, user, _ = struct.unpack("iII", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
                if user != os.geteuid():
                    connection.close()
                    continue
                rank = int(connection.recv(MAX_MESSAGE_BYTES))
                near, far = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
                with far:
                    socket.send_fds(connection, [b"."], [file.fileno(), far.fileno()])
                self.training.append(Channel(connection, rank))
                self.background.append(Channel(near, rank))

    def _follow(self, connection: socket.socket) -> None:
        _, descriptors, _, _ = socket.recv_fds(connection, 1, 2)
        if len(descriptors) != 2:
            raise StarlingError("rank 0 of process_group has ended, or belongs to another user")
        os.set_inheritable(descriptors[1], False)
        with open(descriptors[0], "r+b", buffering=0) as file:
            self.buffer = memoryview(mmap.mmap(file.fileno(), BUFFER_BYTES))
        self.training.append(Channel(connection, 0))
        self.background.append(Channel(socket.socket(fileno=descriptors[1]), 0))

    def close(self) -> None:
        for channel in self.training + self.background:
            channel.close()
        self.buffer = memoryview(b"")


def _close_inherited_sockets() -> None:
    """A forked child, such as a DataLoader worker, must not hide the end of its parent from the other ranks."""
    for connection in _SOCKETS:
        connection.close()


_SOCKETS: weakref.WeakSet[socket.socket] = weakref.WeakSet()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_close_inherited_sockets)
