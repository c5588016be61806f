package dev.starling.site;

/**
 * The authenticated sender of a question. The holder of a site's token is named {@value
 * #LOCAL_NAME}, and has every role.
 */
public record Caller(String name, boolean isSubmitter, boolean isSite) {
  public static final String LOCAL_NAME = "local";
  public static final Caller LOCAL = new Caller(LOCAL_NAME, true, true);

  public static Caller submitter(String name) {
    return new Caller(name, true, false);
  }

  public static Caller site(String name) {
    return new Caller(name, false, true);
  }
}
