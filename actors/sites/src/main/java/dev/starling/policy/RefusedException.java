package dev.starling.policy;

import dev.starling.data.ShareableText;

/** A site's refusal of a request. The message names the rule, and may be sent to the requester. */
public final class RefusedException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_QUOTED_CHARS = 80;

  private final PolicyRule rule;

  /**
   * @param reason built from the request and the policy; must not depend on the site's cells
   */
  public RefusedException(PolicyRule rule, String reason) {
    super("refused by rule " + rule.key() + ": " + reason);
    this.rule = rule;
    ShareableText.attach(this, getMessage().replace("%", "%%"));
  }

  public PolicyRule rule() {
    return rule;
  }

  /** Quotes text of a request for a reason: shortened, and without control characters. */
  public static String quote(String text) {
    String start =
        text.length() > MAX_QUOTED_CHARS ? text.substring(0, MAX_QUOTED_CHARS) + "…" : text;
    return "'" + start.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?") + "'";
  }
}
