package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The public API is stable: signatures may be added, but none removed or changed. */
class PromisedSignaturesTest {
  private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

  private static final List<Class<?>> PUBLIC =
      List.of(
          GossipListener.class,
          GroupMember.class,
          GroupOptions.class,
          GroupStatistics.class,
          NodeOptions.class,
          Prediction.class,
          StarlingException.class,
          StarlingNode.class,
          TrainedModel.class,
          Training.class,
          TrainingData.class,
          TrainingPlan.class,
          TrainingProgress.class,
          TrainingResult.class,
          Transport.class,
          Model.class,
          Batch.class,
          ParameterVector.class,
          ParameterView.class,
          RandomStream.class);

  /** Prefetch helpers of the simulator, which docs/extending.md excludes from the promise. */
  private static final Set<String> NOT_PROMISED = Set.of("prefetch", "likelyInt");

  @Test
  void shouldKeepWhatIsPromised() throws IOException {
    List<String> promised;
    try (var text = getClass().getResourceAsStream("signatures.txt")) {
      promised = new String(text.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
    List<String> there = PUBLIC.stream().flatMap(PromisedSignaturesTest::lines).toList();
    assertThat(there)
        .as("the list to compare with is\n" + String.join("\n", there))
        .containsExactlyElementsOf(promised);
  }

  private static Stream<String> lines(Class<?> type) {
    Stream<AccessibleObject> members =
        Stream.of(
                type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
            .flatMap(Arrays::stream);
    return members
        .filter(member -> Modifier.isPublic(((Member) member).getModifiers()))
        .filter(member -> !((Member) member).isSynthetic())
        .filter(member -> !OF_EVERY_OBJECT.contains(((Member) member).getName()))
        .filter(member -> !NOT_PROMISED.contains(((Member) member).getName()))
        .map(PromisedSignaturesTest::line)
        .sorted();
  }

  private static String line(AccessibleObject member) {
    if (member instanceof Method method) {
      return method.toGenericString();
    }
    return member instanceof Constructor<?> constructor
        ? constructor.toGenericString()
        : ((Field) member).toGenericString();
  }
}
