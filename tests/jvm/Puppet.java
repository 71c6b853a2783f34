import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * A scheduler, executor or user of state that does what a test tells it (tests/clients/java.py).
 *
 * <p>Each line {id, target, method, arguments} gets a thread, and the answer {id, result} or {id, exception}.
 */
public final class Puppet {
  private static PrintStream test;

  private Puppet() {}

  /** Returns when the test hangs up. The JVM must then end by itself, also while drivers run. */
  public static void serve(int port) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      socket.setTcpNoDelay(true);
      test = new PrintStream(socket.getOutputStream(), true, UTF_8);
      new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).lines().forEach(line -> {
        Thread thread = new Thread(() -> answer(new JsonParser().parse(line).getAsJsonObject()));
        thread.setDaemon(true);
        thread.start();
      });
    }
  }

  static void tell(JsonObject message) {
    test.println(message);
  }

  private static void answer(JsonObject request) {
    JsonObject answer = new JsonObject();
    answer.add("id", request.get("id"));
    try {
      answer.add("result", Values.toJson(perform(request)));
    } catch (Throwable thrown) {
      answer.addProperty("exception", thrown.toString());
    }
    tell(answer);
  }

  /** The target is an object or the name of a class. It takes the first overload that the arguments fit. */
  static Object perform(JsonObject request) throws Throwable {
    Object target = request.get("target").isJsonObject() ? Values.fromJson(request.get("target"), Object.class) : null;
    Class<?> type = target != null ? target.getClass() : Class.forName(request.get("target").getAsString());
    JsonArray given = request.getAsJsonArray("arguments");
    List<Exception> misfits = new ArrayList<>();
    for (Executable overload : overloads(type, request.get("method").getAsString())) {
      Type[] parameters = overload.getGenericParameterTypes();
      if (parameters.length != given.size() || !overload.trySetAccessible()) continue;
      try {
        Object[] arguments = new Object[parameters.length];
        for (int i = 0; i < arguments.length; ++i) arguments[i] = Values.fromJson(given.get(i), parameters[i]);
        if (overload instanceof Method) return ((Method) overload).invoke(target, arguments);
        return ((Constructor<?>) overload).newInstance(arguments);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      } catch (RuntimeException misfit) {
        misfits.add(misfit);
      }
    }
    throw new NoSuchMethodException(request + " " + misfits);
  }

  private static List<Executable> overloads(Class<?> type, String name) {
    if (name.equals("new")) return List.of(type.getDeclaredConstructors());
    List<Executable> found = new ArrayList<>();
    for (Class<?> base = type; base != null; base = base.getSuperclass()) {
      for (Method method : base.getDeclaredMethods()) {
        if (method.getName().equals(name)) found.add(method);
      }
    }
    return found;
  }

  static void fail(String message) {
    throw new IllegalStateException(message);
  }

  static Object getInterrupted(Future<?> future) throws Exception {
    Thread.currentThread().interrupt();
    return future.get();
  }

  static Object getUnwrapped(Future<?> future) throws Throwable {
    try {
      return future.get();
    } catch (ExecutionException failure) {
      throw failure.getCause();
    }
  }

  /** A shutdown hook performs the requests, and prints their results. */
  static void atExit(List<JsonObject> requests) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      try {
        for (JsonObject request : requests) System.out.println("at exit: " + perform(request));
      } catch (Throwable thrown) {
        thrown.printStackTrace();
      }
    }));
  }

  /** What a thread inherits that is started here: whether it is a daemon, and whether it sees the framework's classes. */
  static List<Boolean> heritage() {
    Thread child = new Thread();
    return List.of(child.isDaemon(), child.getContextClassLoader() == Puppet.class.getClassLoader());
  }
}
