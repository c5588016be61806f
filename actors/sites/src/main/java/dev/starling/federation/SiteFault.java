package dev.starling.federation;

/**
 * Why a site gives no answer or no results. Holds none of the site's data, so it may leave the
 * site.
 *
 * @param kind one of the constants of this class; a later build may add more
 * @param text one line
 */
public record SiteFault(String kind, String text) {
  public static final SiteFault NONE = new SiteFault("", "");

  /** A rule of the site's policy forbids the request. */
  public static final String REFUSED = "refused";

  /** The site's tables are unreadable, or do not fit the schema. */
  public static final String DATA = "data";

  /** The site cannot read or write its own files. */
  public static final String DISK = "disk";

  /** The site's results are corrupt, or contradict themselves. */
  public static final String DAMAGED = "damaged";

  /** A file of the site has a format version that its build does not know. */
  public static final String UNKNOWN_FORMAT = "unknown-format";

  public static final String MEMORY = "memory";

  /** Any other exception. */
  public static final String ERROR = "error";

  /** The site does not know the run. */
  public static final String UNKNOWN_RUN = "unknown-run";

  /** The submitter cannot connect to the site. */
  public static final String UNREACHABLE = "unreachable";

  /** The site answers, but the run has not ended there. */
  public static final String UNFINISHED = "unfinished";

  /** The site's owner has not decided on the request. */
  public static final String UNAPPROVED = "unapproved";

  /** Returns whether waiting may be all that it takes. */
  public boolean mayPass() {
    return hasKind(UNREACHABLE) || hasKind(UNAPPROVED);
  }

  public boolean isNone() {
    return kind.isEmpty();
  }

  public boolean hasKind(String wanted) {
    return kind.equals(wanted);
  }
}
