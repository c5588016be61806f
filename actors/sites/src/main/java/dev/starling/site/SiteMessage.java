package dev.starling.site;

/**
 * Anything that travels to or from a site. The simple names of the records and of their components
 * are the wire format; see {@link SiteCodec}.
 */
public sealed interface SiteMessage permits Question, Answer, RunMessage, LinkMessage {}
