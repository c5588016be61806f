"""The package's exception."""


class StarlingError(RuntimeError):
    """The node could not be started, or refused the model or an option; or a command failed, with this message."""
