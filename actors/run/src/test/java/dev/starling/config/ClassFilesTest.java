package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.Kernels;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassFilesTest {
  @Test
  void shouldFindTheClassesThatAClassUsesButNeitherStarlingsNorItsNeighbours() {
    assertThat(ClassFiles.of(OwnRule.class.getName()))
        .map(file -> file.getFileName().toString())
        .containsExactly("OwnRule.class", "OwnRuleHelper.class", "OwnRuleWeights.class");
  }

  @Test
  void shouldReadAClassInAJarAndFollowNoOtherJar() {
    assertThat(ClassFiles.of(Test.class.getName()))
        .map(Object::toString)
        .containsExactly("/org/junit/jupiter/api/Test.class");
  }
}

final class OwnRule {
  double weight(long age) {
    return List.of(Kernels.class).size() * 0.25 * OwnRuleHelper.of(age + 12_345_678_901L);
  }
}

final class OwnRuleHelper {
  private OwnRuleHelper() {}

  static double of(long age) {
    return new OwnRuleWeights().of(age);
  }
}

final class OwnRuleWeights {
  double of(long age) {
    return 1.0 / age;
  }
}
