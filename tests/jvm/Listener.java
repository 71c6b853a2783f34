import com.google.gson.JsonObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A Scheduler or Executor that tells the test of each callback: {driver, callback, arguments}. */
final class Listener implements InvocationHandler {
  private final Map<String, JsonObject> reactions = new ConcurrentHashMap<>();

  Object implement(String type) throws ClassNotFoundException {
    return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Class.forName(type)}, this);
  }

  /** The next such callback performs the request, and adds the result to its arguments or throws the exception. */
  void within(String callback, JsonObject request) {
    reactions.put(callback, request);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    JsonObject event = new JsonObject();
    event.addProperty("driver", Values.numberOf(arguments[0]));
    event.addProperty("callback", method.getName());
    event.add("arguments", Values.toJson(Arrays.asList(arguments).subList(1, arguments.length)));
    JsonObject reaction = reactions.remove(method.getName());
    try {
      if (reaction != null) event.getAsJsonArray("arguments").add(Values.toJson(Puppet.perform(reaction)));
    } finally {
      Puppet.tell(event);
    }
    return null;
  }
}
