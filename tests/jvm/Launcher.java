import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;

/** Launcher CLASSPATH PORT runs the Puppet in a class loader of its own, which native threads do not see by themselves. */
public final class Launcher {
  private Launcher() {}

  public static void main(String[] arguments) throws Exception {
    List<URL> places = new ArrayList<>();
    for (String path : arguments[0].split(":")) places.add(new File(path).toURI().toURL());
    ClassLoader loader = new URLClassLoader(places.toArray(new URL[0]), ClassLoader.getSystemClassLoader().getParent());
    Thread.currentThread().setContextClassLoader(loader);
    loader.loadClass("Puppet").getMethod("serve", int.class).invoke(null, Integer.parseInt(arguments[1]));
  }
}
