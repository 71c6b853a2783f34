package org.apache.mesos.scheduler;

/** Stands for the generated classes of 1.11. The test makes the bytes. */
public interface Protos {
  final class OfferConstraints {
    private byte[] bytes;

    public static OfferConstraints parseFrom(byte[] bytes) {
      OfferConstraints made = new OfferConstraints();
      made.bytes = bytes;
      return made;
    }

    public byte[] toByteArray() {
      return bytes;
    }
  }
}
