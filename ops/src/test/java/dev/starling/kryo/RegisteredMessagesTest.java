package dev.starling.kryo;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.NoSerializationVerificationNeeded;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.messages.ClusterRegistrations;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegisteredMessagesTest {
  @Test
  void shouldRegisterEveryControlMessageThatIsNotMarkedAsLocal() {
    List<Class<?>> messages =
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.starling.actor", "dev.starling.cluster")
                .stream()
                .filter(type -> type.isRecord() || type.isEnum())
                .<Class<?>>map(JavaClass::reflect)
                .filter(ControlMessage.class::isAssignableFrom)
                .filter(type -> !NoSerializationVerificationNeeded.class.isAssignableFrom(type))
                .toList();

    assertThat(new Registry(new ClusterRegistrations().messages()).types()).containsAll(messages);
    assertThat(messages).hasSizeGreaterThan(50);
  }
}
