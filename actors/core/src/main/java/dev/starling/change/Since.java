package dev.starling.change;

/** The version that introduced a {@link Change}. A version exists once a change names it. */
enum Since {
  READING_2(1, 2),
  BEHAVIOUR_1(1),
  BEHAVIOUR_2(2),
  READING_3(3, 3),
  BEHAVIOUR_3(3),
  READING_4(4, 4),
  BEHAVIOUR_4(4),
  BEHAVIOUR_5(5),
  READING_5(6, 5),
  BEHAVIOUR_6(6),
  READING_6(7, 6),
  BEHAVIOUR_7(7),
  READING_7(8, 7),
  BEHAVIOUR_8(8);

  /** A new reading version raises this version too, because an experiment records no other. */
  final int behaviour;

  /** The value of {@code data.reading}; 0 if the change does not follow that key. */
  final int reading;

  Since(int behaviour) {
    this(behaviour, 0);
  }

  Since(int behaviour, int reading) {
    this.behaviour = behaviour;
    this.reading = reading;
  }
}
