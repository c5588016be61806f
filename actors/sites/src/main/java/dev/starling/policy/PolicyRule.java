package dev.starling.policy;

/** The rules by which a site refuses a request. Most are named after their key in site.conf. */
public enum PolicyRule {
  SUBMITTERS("submitters"),
  PEERS("peers"),
  COLUMNS("columns"),
  TARGETS("targets"),
  MODELS("models"),
  MIN_ROWS("min-rows"),
  MIN_BATCH("min-batch"),
  MIN_STEPS("min-steps"),
  MIN_SITES("min-sites"),
  RELEASE_STATISTICS("release.statistics"),
  RELEASE_SCORES("release.scores"),
  RELEASE_EVALUATION("release.evaluation"),
  REQUIRE_APPROVAL("require-approval"),
  PRIVACY_BUDGET("privacy.budget"),
  /** DP-SGD requires a declared schema. */
  PRIVACY_SCHEMA("privacy.schema"),
  /** A run sets only the keys of the allow-list. */
  RUN_KEYS("run-keys"),
  /** Models between sites are encrypted. */
  SEAL("seal"),
  /** A request is signed with a certificate of the site's authority. */
  SIGNATURE("signature"),
  /** A run takes place once. */
  REPLAY("replay"),
  /** A site takes part in one run at a time. */
  BUSY("busy"),
  /** Only the site's own certificate stops the site, and only its submitter stops a run. */
  STOP("stop");

  private final String key;

  PolicyRule(String key) {
    this.key = key;
  }

  /** Returns the name in refusals and in the audit log. */
  public String key() {
    return key;
  }
}
