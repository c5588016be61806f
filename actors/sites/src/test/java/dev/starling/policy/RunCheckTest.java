package dev.starling.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.starling.config.RunConfig;
import dev.starling.data.ShareableText;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunCheckTest {
  private static final RunCheck DEFAULT = new RunCheck(SitePolicy.DEFAULT);

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      quoteCharacter = '~',
      value = {
        // Zero gossip, in each of its spellings.
        "gossip.capacity § fixed § RUN_KEYS",
        "gossip.capacity § own-model § RUN_KEYS",
        "gossip.rate § 1e-30 § RUN_KEYS",
        "gossip.staleness-target § 1e300 § RUN_KEYS",
        "gossip.staleness-target § NaN § RUN_KEYS",
        "gossip.weight § 1e-30 § RUN_KEYS",
        "algorithm.name § local-sgd § RUN_KEYS",
        "algorithm.local-weight § 1 § RUN_KEYS",
        "algorithm.compression § top-k:1e-9 § RUN_KEYS",
        "divergence.parameter-bound § 1e-30 § RUN_KEYS",
        "faults.loss § 1 § RUN_KEYS",
        "churn.events § 0s leave 1-3 § RUN_KEYS",
        "clock.speeds § [1e-9, 1] § RUN_KEYS",
        // One row per learner.
        "run.learners § 120 § RUN_KEYS",
        "data.split § sorted § RUN_KEYS",
        "data.sample-weights § age § RUN_KEYS",
        // Paths and classes.
        "record.learner § 0 § RUN_KEYS",
        "run.topology § edges:other.txt § RUN_KEYS",
        "data.source § other.csv § RUN_KEYS",
        "data.test § other.csv § RUN_KEYS",
        "churn.trace § other.csv § RUN_KEYS",
        "checkpoint.dir § elsewhere § RUN_KEYS",
        "algorithm.name § class:a.B § RUN_KEYS",
        "algorithm.name § python:rule.py:Rule § RUN_KEYS",
        "run.model § class:a.B § MODELS",
        "run.model § dl4j:other.zip § MODELS",
        "run.model § python:net.py:make § MODELS",
        "algorithm.name § python:rule.py:Rule § RUN_KEYS",
        "data.source § dataset:data.dataset § RUN_KEYS",
        "run.model § \"class:a.B\" § RUN_KEYS",
        "steps.batch § { include file(\"other.conf\") } § RUN_KEYS",
        "steps.batch § [${HOME}] § RUN_KEYS",
        "run § { model = \"class:a.B\" } § RUN_KEYS",
        "\"run\".model § class:a.B § RUN_KEYS",
        "no.such.key § 1 § RUN_KEYS"
      })
  void shouldRefuseAKey(String key, String value, PolicyRule rule) {
    assertRefused(rule, () -> DEFAULT.admitKeys(Map.of(key, value)));
  }

  @Test
  void shouldPassOnOnlyTheKeysOfTheAllowList() {
    for (Key<?> key : Keys.all()) {
      assertThat(DEFAULT.admitKeys(Map.of(key.name(), key.defaultText())).containsKey(key.name()))
          .as(key.name())
          .isEqualTo(RunKeys.ALLOWED.contains(key.name()));
    }
    assertThat(
            DEFAULT.admitKeys(
                Map.of(
                    "run.from", "model.npy",
                    "cluster.tls.key", "alice.key",
                    "output.directory", "out",
                    "run.model", "mlp:16,8:tanh",
                    "data.target", "R&D")))
        .isEqualTo(Map.of("run.model", "mlp:16,8:tanh", "data.target", "R&D"));
  }

  @Test
  void shouldAdmitAnyNameOfAColumn() {
    Map<String, String> keys = Map.of("data.target", "a&b=c", "data.without", "\"a,b\",[kg]");

    assertThat(DEFAULT.admitKeys(keys)).isEqualTo(keys);
  }

  @Test
  void shouldAllowAKindOfModelOrAnExactName() {
    RunCheck check = check("models = [logistic, \"mlp:8\"]");

    check.requireTraining(run("run.model=logistic"));
    check.requireTraining(run("run.model=mlp:8"));
    assertRefused(PolicyRule.MODELS, () -> check.admitKeys(Map.of("run.model", "mlp:80")));
    assertRefused(PolicyRule.MODELS, () -> check.requireTraining(run()));
  }

  @Test
  void shouldRefuseOneUpdateOnOneRowWithAShareableText() {
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> DEFAULT.requireTraining(run("steps.batch=1", "run.updates=1")))
        .withMessage(
            "refused by rule min-batch: steps.batch is 1, and this site requires at least 8");
    assertRefused(PolicyRule.MIN_STEPS, () -> DEFAULT.requireTraining(run("run.updates=9")));

    DEFAULT.requireTraining(run("steps.batch=8", "run.updates=5", "steps.tau=2"));
    DEFAULT.requireTraining(run("run.updates=0", "run.seconds=5"));
  }

  @Test
  void shouldRefuseTooFewRowsOrSitesAndUnsealedFrames() {
    DEFAULT.requireRows(40, 2);
    DEFAULT.requireSites(3);
    DEFAULT.requireSealed(true);

    assertRefused(PolicyRule.MIN_ROWS, () -> DEFAULT.requireRows(39, 2)).doesNotContain("39");
    assertRefused(PolicyRule.MIN_SITES, () -> DEFAULT.requireSites(2));
    assertRefused(PolicyRule.SEAL, () -> DEFAULT.requireSealed(false));
  }

  @Test
  void shouldRefuseAWithheldColumnAsFeatureAndAsTarget() {
    RunCheck check = check("columns = [age, disease]");

    check.requireColumns("disease", List.of("age"));
    assertRefused(
            PolicyRule.COLUMNS, () -> check.requireColumns("disease", List.of("age", "100%\n")))
        .contains("'100%?'");
    assertRefused(PolicyRule.TARGETS, () -> check.requireColumns("hiv", List.of("age")));
    check("columns = [age], targets = [disease]").requireColumns("disease", List.of("age"));
    assertRefused(PolicyRule.TARGETS, () -> check("targets = [a]").requireColumns("b", List.of()));
  }

  @Test
  void shouldRequireADeclaredSchemaWhereStatisticsMayNotLeave() {
    DEFAULT.requireStatistics(false);

    assertRefused(PolicyRule.PRIVACY_SCHEMA, () -> DEFAULT.requireStatistics(true));
    assertRefused(
        PolicyRule.PRIVACY_SCHEMA,
        () -> check("privacy { epsilon = 1, delta = 1e-5 }").requireStatistics(false));
    assertRefused(
        PolicyRule.RELEASE_STATISTICS,
        () -> check("release.statistics = false").requireStatistics(false));
  }

  @Test
  void shouldRefuseMoreThanTheWholeBudget() {
    RunCheck check = check("privacy { epsilon = 1, delta = 1e-5 }");

    check.requirePrivacy(1, 1e-5);
    check.requirePrivacy(0, 0);
    DEFAULT.requirePrivacy(100, 0.1);
    assertRefused(PolicyRule.PRIVACY_BUDGET, () -> check.requirePrivacy(1.1, 1e-5));
    assertRefused(PolicyRule.PRIVACY_BUDGET, () -> check.requirePrivacy(1, 1e-4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../other", "/tmp/other", "a/b", "a\nb", ".hidden"})
  void shouldRefuseARunIdThatIsNoPlainDirectoryName(String id) {
    RunCheck.requireRunId("20261120-071500-seed-7");

    assertRefused(PolicyRule.RUN_KEYS, () -> RunCheck.requireRunId(id));
  }

  @Test
  void shouldSayThatAChangedPolicyNeedsARestart() {
    String remedy = "in site.conf, and restart the site";

    assertRefused(PolicyRule.MODELS, () -> DEFAULT.requireModel("tabular")).endsWith(remedy);
    assertRefused(PolicyRule.RELEASE_EVALUATION, DEFAULT::requireEvaluation).endsWith(remedy);
  }

  private static RunCheck check(String policy) {
    return new RunCheck(SitePolicy.parse(policy));
  }

  private static RunDescription run(String... overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides)).describe();
  }

  private static AbstractStringAssert<?> assertRefused(PolicyRule rule, Runnable check) {
    RefusedException refusal =
        assertThatExceptionOfType(RefusedException.class).isThrownBy(check::run).actual();
    assertThat(refusal.rule()).isEqualTo(rule);
    assertThat(ShareableText.of(refusal)).contains(refusal.getMessage());
    return assertThat(refusal.getMessage()).startsWith("refused by rule " + rule.key() + ": ");
  }
}
