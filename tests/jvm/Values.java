import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.mesos.protobuf.ByteString;
import org.apache.mesos.protobuf.Descriptors.EnumValueDescriptor;
import org.apache.mesos.protobuf.Descriptors.FieldDescriptor;
import org.apache.mesos.protobuf.Message;

/** Arguments and results as JSON. Bytes are texts with one character for each. Other objects stay here, and travel as {"$": NUMBER}. */
final class Values {
  private static final Gson GSON = new Gson();
  private static final List<Object> KEPT = Collections.synchronizedList(new ArrayList<>());

  private Values() {}

  static int numberOf(Object kept) {
    return KEPT.indexOf(kept);
  }

  static void forget(Object kept) {
    KEPT.set(numberOf(kept), null);
  }

  private static JsonObject keep(Object value) {
    JsonObject reference = new JsonObject();
    synchronized (KEPT) {
      reference.addProperty("$", KEPT.size());
      KEPT.add(value);
    }
    return reference;
  }

  static JsonElement toJson(Object value) {
    if (value instanceof ByteString) return toJson(((ByteString) value).toByteArray());
    if (value instanceof byte[]) return toJson(new String((byte[]) value, ISO_8859_1));
    if (value instanceof EnumValueDescriptor) return toJson(((EnumValueDescriptor) value).getName());
    if (value instanceof Iterable) return toJson(((Iterable<?>) value).iterator());
    if (value instanceof Iterator) {
      JsonArray elements = new JsonArray();
      ((Iterator<?>) value).forEachRemaining(element -> elements.add(toJson(element)));
      return elements;
    }
    if (value instanceof Message) {
      JsonObject fields = new JsonObject();
      ((Message) value).getAllFields().forEach((field, content) -> fields.add(field.getName(), toJson(content)));
      return fields;
    }
    return value == null || value instanceof Comparable ? GSON.toJsonTree(value) : keep(value);
  }

  static Object fromJson(JsonElement json, Type type) throws ReflectiveOperationException {
    if (json.isJsonNull()) return null;
    if (json.isJsonObject() && json.getAsJsonObject().has("$")) return KEPT.get(json.getAsJsonObject().get("$").getAsInt());
    if (type == byte[].class) return json.getAsString().getBytes(ISO_8859_1);
    if (type instanceof ParameterizedType) {
      List<Object> elements = new ArrayList<>();
      Type inner = ((ParameterizedType) type).getActualTypeArguments()[0];
      for (JsonElement element : json.getAsJsonArray()) elements.add(fromJson(element, inner));
      return elements;
    }
    if (!Message.class.isAssignableFrom((Class<?>) type)) return GSON.fromJson(json, type);
    return message(json, (Message.Builder) ((Class<?>) type).getMethod("newBuilder").invoke(null));
  }

  private static Message message(JsonElement json, Message.Builder builder) {
    for (Map.Entry<String, JsonElement> entry : json.getAsJsonObject().entrySet()) {
      FieldDescriptor field = builder.getDescriptorForType().findFieldByName(entry.getKey());
      if (field == null) throw new IllegalArgumentException("no field " + entry.getKey());
      if (field.isRepeated()) {
        for (JsonElement element : entry.getValue().getAsJsonArray()) builder.addRepeatedField(field, content(element, field, builder));
      } else {
        builder.setField(field, content(entry.getValue(), field, builder));
      }
    }
    return builder.build();
  }

  private static Object content(JsonElement json, FieldDescriptor field, Message.Builder parent) {
    switch (field.getJavaType()) {
      case MESSAGE: return message(json, parent.newBuilderForField(field));
      case ENUM: return field.getEnumType().findValueByName(json.getAsString());
      case BYTE_STRING: return ByteString.copyFrom(json.getAsString().getBytes(ISO_8859_1));
      case STRING: return json.getAsString();
      case BOOLEAN: return json.getAsBoolean();
      case INT: return json.getAsInt();
      case LONG: return json.getAsLong();
      default: return json.getAsDouble();
    }
  }
}
