"""Pickles the user's objects for workers, which need only the same version of Python and the installed packages.

Code from `__main__`, from a notebook and from modules that are not installed is pickled by value, with cloudpickle.
Equal objects give equal bytes in every process, as far as pickle allows, so that an experiment resumes.
"""
from __future__ import annotations

import io
import os
import pickle
import pickletools
import sys
import sysconfig
import types
from pathlib import Path
from typing import Any, Callable

from ._frames import require

TAG = sys.implementation.cache_tag
LIBRARIES = ("starling", "torch")  # also where they are imported from a source tree
# Runs first when a pickle is loaded, so that a node needs no cloudpickle.
PRELUDE = """
import importlib.util, sys
if sys.implementation.cache_tag != tag:  # Byte code crashes another version of Python.
    raise ImportError(f"the code was pickled by {tag}, but {sys.executable} is {sys.implementation.cache_tag}")
class Importer:
    def find_spec(self, name, path, target=None):
        if name in sources:
            return importlib.util.spec_from_loader(name, self, is_package="." not in name)
    def create_module(self, spec):
        return None
    def exec_module(self, module):
        exec(sources[module.__name__], vars(module))
if "cloudpickle" not in sys.modules:
    sys.meta_path.insert(0, Importer())
"""


def dumps(value: Any, argument: str, buffer_callback: Callable[[pickle.PickleBuffer], Any] | None = None) -> bytes:
    """Returns bytes for `pickle.loads`.

    Args:
        argument: the name of the argument that `value` comes from, for errors.
        buffer_callback: as for `pickle.dumps`; gets the memory of arrays and tensors, without a copy.
    """
    cloudpickle = require("cloudpickle", f"a Python object as '{argument}'", "cloudpickle")
    file = io.BytesIO()
    file.write(_prelude(cloudpickle))
    own = [module for module in _own_modules() if module.__name__ not in cloudpickle.list_registry_pickle_by_value()]
    try:
        for module in own:
            cloudpickle.register_pickle_by_value(module)
        _pickler(cloudpickle)(file, protocol=5, buffer_callback=buffer_callback).dump(value)
    except Exception as error:
        raise TypeError(f"'{argument}' cannot be pickled: {error}. Let the code create such an object when it runs, "
                        "or pass a function that makes the model") from error
    finally:
        for module in own:
            cloudpickle.unregister_pickle_by_value(module)
    return file.getvalue()


def _prelude(cloudpickle: Any) -> bytes:
    """Returns opcodes that run `PRELUDE`, and leave the unpickler's stack and memo empty."""
    sources = {f"cloudpickle.{file.stem}".removesuffix(".__init__"): file.read_text(encoding="utf-8")
               for file in sorted(Path(cloudpickle.__file__).parent.glob("*.py"))}

    class Prelude:
        def __reduce__(self) -> Any:
            return exec, (PRELUDE, {"tag": TAG, "sources": sources})

    return pickletools.optimize(pickle.dumps(Prelude(), protocol=3)).removesuffix(pickle.STOP) + pickle.POP


def _own_modules() -> list[types.ModuleType]:
    """Returns the imported top-level modules that belong neither to Python nor to an installed package."""
    by_root: dict[Path, list[types.ModuleType]] = {}
    for name, module in list(sys.modules.items()):
        attributes = getattr(module, "__dict__", {})  # getattr would make a lazy module import
        if "." not in name and name not in LIBRARIES and attributes.get("__name__") == name:
            place = next(iter(attributes.get("__path__") or ()), None) or attributes.get("__file__")
            if place and (place.endswith(".py") or "__path__" in attributes):
                by_root.setdefault(Path(place).resolve().parent, []).append(module)
    standard = Path(sysconfig.get_path("stdlib")).resolve()
    return [module for root, modules in by_root.items() for module in modules
            if not (root.is_relative_to(standard) or {"site-packages", "dist-packages"} & set(root.parts)
                    or any(root.glob("*.dist-info")))]


def _pickler(cloudpickle: Any) -> Any:
    torch: Any = sys.modules.get("torch")

    def rebuild_tensor(memory: Any, dtype: Any, shape: tuple[int, ...], requires_grad: bool) -> Any:
        import torch
        return torch.frombuffer(memory, dtype=dtype).view(shape).detach().requires_grad_(requires_grad)

    links = None
    if torch:
        from ._torch_pickles import TensorLinks
        links = TensorLinks()
    by_value = cloudpickle.CloudPickler(io.BytesIO(), protocol=5)

    # The pickler in C lets nobody reduce a set, whose order differs between processes.
    class Pickler(pickle._Pickler):
        dispatch_table = by_value.dispatch_table

        def memoize(self, value: Any) -> None:
            # Before Python 3.12.5, two equal buffers of at most one byte fail an assertion.
            if id(value) not in self.memo:  # type: ignore[attr-defined]
                super().memoize(value)  # type: ignore[misc]

        def reducer_override(self, value: Any) -> Any:
            if type(value) in (str, int, float, tuple, list, dict):
                return NotImplemented
            if type(value) in (set, frozenset):
                return type(value), (sorted(value, key=repr),)
            if links and (linked := links.reduce(value)):
                return linked
            if torch and type(value) is torch.Tensor and _is_dense(value):
                # PyTorch would write an address, and the whole storage of a view.
                memory = value.detach().cpu().resolve_conj().contiguous().view(-1)
                memory = memory.as_strided((memory.numel(),), (1,)).view(torch.uint8).numpy()
                return rebuild_tensor, (pickle.PickleBuffer(memory), value.dtype, tuple(value.shape),
                                        value.requires_grad)
            if isinstance(value, types.CodeType) and _is_cell(value.co_filename):
                return self.dispatch_table[types.CodeType](value.replace(co_filename="<cell>"))
            if (isinstance(value, types.ModuleType)
                    and value.__name__.partition(".")[0] in cloudpickle.list_registry_pickle_by_value()):
                # As state rather than as arguments, so that modules may import each other.
                hidden = ("__builtins__", "__loader__", "__spec__")
                return types.ModuleType, (value.__name__,), {
                    name: each for name, each in vars(value).items() if name not in hidden}
            reduced = by_value.reducer_override(value)
            if reduced is not NotImplemented and reduced[0].__name__.startswith("_make_skeleton"):
                # The last argument but one is a random id of the class.
                return (reduced[0], (*reduced[1][:-2], None, reduced[1][-1]), *reduced[2:])
            return reduced

    return Pickler


def _is_dense(tensor: Any) -> bool:
    return (tensor.layout == sys.modules["torch"].strided and not (tensor.is_quantized or tensor.is_meta)
            and tensor.numel() > 0)


def _is_cell(file: str) -> bool:
    """Whether code comes from a notebook, which invents a file name with the id of its kernel's process."""
    return "ipykernel" in file and file.endswith(".py") and os.path.basename(file)[:-len(".py")].isdecimal()
