"""What tidy enforces, as data. tidy.py holds the code that reads it.

Folders and files are named by their include paths, which leave out the INCLUDE_ROOTS.
A folder that is not named here has no rule about what it includes, and nobody includes it: to add a
folder, say in LAYERS what it may see.
"""

INCLUDE_ROOTS = ("libs/", "apps/")

_POLICIES = [
    "engine/allocator",
    "engine/authorizer",
    "engine/limiter",
    "engine/registry",
    "engine/reconciler",
]
_BELOW_POLICIES = ["engine/base", "engine/resources", "engine/constraints", "engine/demand"]
_BELOW_COMPONENTS = _BELOW_POLICIES + ["engine/event"] + _POLICIES
_ENGINE = ["engine"]
_BELOW_MODEL = _ENGINE + ["text", "modules", "placement", "services"]
_SIM = _BELOW_MODEL + ["model"]
_BELOW_PLANNING = _SIM + ["api", "backends"]

# The rooms of larger folders, the lowest first: each may include those before it.
_MODEL = ["traces", "workload", "scenario", "components"]
_IO = [f"io/{room}" for room in ("os", "reactor", "net", "coordination", "client", "store")]
_CONTAINERS = [f"containers/{room}" for room in ("netlink", "common", "fetch", "pull", "archive", "volumes", "secrets", "devices",
                                                 "private_network", "isolators", "init", "containerizers", "hooks", "launcher")]
_DAEMON = [f"daemon/{room}" for room in ("log", "election", "metrics", "pages", "why", "transport", "libprocess", "endpoints", "web",
                                         "usage", "accounts")]
# The last two put all parts together, those of services too.
_LINUX = _IO + _CONTAINERS + ["accounts"] + _DAEMON + ["services/common", "services/use", "services/folder", "services/master",
                                                       "daemon/process", "daemon/scenario"]
_LIBMESOS = ["drivers", "state", "jni"]
_PLANNING = ["money", "report", "run", "trials", "check", "sweep", "import", "manifests", "questions", "moves", "search", "answers",
             "dry_run", "calibrate"]
_HARNESS = ["processes", "observer", "tasks", "world", "faults", "front", "judge", "trials", "check"]
_CLI = [
    "flags", "manual", "run", "replay", "trace", "check", "sweep", "plan", "module", "usage",
    "linux/options", "linux/cluster", "linux/accounts", "linux/registry", "linux/machine", "linux/doctor", "linux/convert",
    "linux/services", "linux/daemons", "linux/scenarios", "linux/mesos", "linux/external",
]


def _floors(house: str, rooms: list[str], below: list[str]) -> dict[str, list[str]]:
    """LAYERS of the `rooms` in a folder, each above those before it and above `below`."""
    return {f"{house}/{room}": below + [f"{house}/{lower}" for lower in rooms[:number]]
            for number, room in enumerate(rooms)}


# Folder: the folders it may include, besides itself. A name covers what lies below it.
LAYERS: dict[str, list[str]] = {
    "engine/base": [],
    "engine/resources": ["engine/base"],
    "engine/constraints": ["engine/base", "engine/resources"],
    "engine/demand": ["engine/base", "engine/resources", "engine/constraints"],
    "engine/event": _BELOW_POLICIES,
    "engine/ports": _BELOW_POLICIES + ["engine/event"],
    **{policy: _BELOW_POLICIES for policy in _POLICIES},
    "engine/registry": _BELOW_POLICIES + ["engine/event"],  # It applies the records that are stored.
    "engine/master": _BELOW_COMPONENTS,
    "engine/agent": _BELOW_COMPONENTS,
    "engine/scheduler": _BELOW_COMPONENTS,
    "engine/loop": _BELOW_POLICIES + ["engine/event", "engine/ports"],
    "text": _BELOW_POLICIES + ["engine/event"],
    "modules": _ENGINE,
    "modules/loader": _ENGINE + ["modules"],
    "placement": _ENGINE,
    "services": _ENGINE + ["placement"],
    "api": _ENGINE + ["text", "placement", "services"],
    **_floors("model", _MODEL, _BELOW_MODEL),
    "model/reader": _BELOW_MODEL + ["api", "model/traces", "model/workload", "model/scenario", "model/components"],
    "model/convert": _BELOW_MODEL + ["model/reader"],
    "model/results": _ENGINE + ["text"],
    "backends/sim": _SIM,
    "backends/linux": [],  # Each file belongs in a room.
    **_floors("backends/linux", _LINUX, _SIM + ["api"]),
    **_floors("libmesos", _LIBMESOS, _ENGINE + ["text", "api"] + [f"backends/linux/{room}" for room in _IO[:-1]]),
    **_floors("planning", _PLANNING, _BELOW_PLANNING),
    **_floors("harness", _HARNESS, _BELOW_PLANNING + ["planning"]),
    "cli": _BELOW_PLANNING + ["planning", "harness", "cli"],  # main() and the list of subcommands.
    **_floors("cli", _CLI, _BELOW_PLANNING + ["planning", "harness"]),
    "testing": _SIM + ["backends/sim"],
    "bench": _BELOW_PLANNING + ["planning"],
    "tests": _BELOW_PLANNING + ["planning", "harness", "cli", "testing", "bench"],
}

# These include the paths that an installation has for released programs.
OLDER_PATH_USERS = ["tests/install/released"]

# Generated protobuf headers: the codec, the scenario reader, and their tests.
PROTOBUF_USERS = ["api", "bench/codecs.cpp", "bench/daemon", "libmesos", "model/reader", "tests/api", "tests/model/reader"]

# Headers that compile slowly or belong to one library, and the folders that hide them from all others:
# path, or folder of headers: (who may include it, what the others use). Tests may include them all.
_NETWORK = ["backends/linux/io/reactor", "backends/linux/io/net"]
_ETCD = ["backends/linux/io/coordination/etcd"]  # It races its calls over connections that stay open.
CONFINED: dict[str, tuple[list[str], str]] = {
    "boost/asio": (_NETWORK + _ETCD, "backends/linux/io/reactor/reactor.hpp or a header of backends/linux/io/net"),
    "boost/beast": (_NETWORK, "backends/linux/io/net/http_server.hpp or http_client.hpp"),
    "backends/linux/io/net/socket.hpp": (["backends/linux/io/net"], "backends/linux/io/net/frame_stream.hpp or http.hpp"),
    "backends/linux/io/net/client_connection.hpp": (["backends/linux/io/net"] + _ETCD,
                                                    "backends/linux/io/net/http_client.hpp or async_request.hpp"),
    "netlink": (["backends/linux/containers/netlink"], "a header of backends/linux/containers/netlink"),
    "backends/linux/containers/netlink/libnl.hpp": (["backends/linux/containers/netlink"], "another header of that folder"),
    **{header: (["modules/lua"], "engine/allocator/allocation_policy.hpp") for header in ("lua.hpp", "lua.h", "lauxlib.h", "lualib.h")},
    "zookeeper": (["backends/linux/io/coordination"], "backends/linux/io/coordination/coordinator.hpp"),
    "kainjow": (["backends/linux/services/common"], "backends/linux/services/common/listing_text.hpp"),
    "spdlog": (["backends/linux/daemon/log"], "backends/linux/daemon/log/event_log.hpp"),
}

# System headers the engine may include: pure C++, nothing that asks the world or differs by library.
ENGINE_HEADERS = set(
    """algorithm array bit charconv compare concepts cstddef cstdint cstring initializer_list
    iterator limits map memory new numeric optional set span string string_view tuple type_traits
    utility variant vector""".split()
)

# Headers that single files of the engine may include besides.
ENGINE_HEADERS_BY_FILE = {
    "engine/allocator/entries.hpp": {"boost/container/small_vector.hpp"},  # Of one or two mostly.
    "engine/base/check.cpp": {"cstdio", "cstdlib"},
    "engine/base/lookup.hpp": {"boost/unordered/unordered_flat_map.hpp"},  # Offers no iteration.
    "engine/base/result.hpp": {"expected"},
    "engine/base/utf8.hpp": {"boost/locale/utf.hpp"},  # Headers only.
}

# Banned wherever the same seed must give the same history: header: what to use instead.
_UNORDERED = "std::map, or a sorted std::vector: iteration follows the key, not the hash"
_THREADS = "an event: decisions are made by one thread, and the loop serialises the world"
DETERMINISTIC_HEADERS = {
    "chrono": "engine/base/time.hpp, and `now` as an argument",
    "ctime": "engine/base/time.hpp, and `now` as an argument",
    "random": "engine/base/choices.hpp",
    "cmath": "integers or a table: libm differs between processors",
    "unordered_map": _UNORDERED,
    "unordered_set": _UNORDERED,
    "thread": _THREADS,
    "mutex": _THREADS,
    "atomic": _THREADS,
    "future": _THREADS,
    "condition_variable": _THREADS,
}
DETERMINISTIC = ["engine", "text", "placement", "services", "model", "backends/sim"]
# No run uses these: they round numbers for people, and read the date.
DETERMINISTIC_EXEMPT = ["text/readable.cpp", "text/utc_time.cpp"]

# What to say about a header of the engine that is not on its list.
ENGINE_INSTEAD = {
    **DETERMINISTIC_HEADERS,
    "functional": "a template parameter or an interface: std::function allocates per call",
    "filesystem": "an event: only backends touch files",
    "fstream": "an event: only backends touch files",
    "iostream": "the history: a log line is rendered from it",
    "sstream": "engine/base/text.hpp",
    "cassert": "CHECK from engine/base/check.hpp, which is on in every build",
    "stdexcept": "Result<T> from engine/base/result.hpp",
    "exception": "Result<T> from engine/base/result.hpp",
    "cstdio": "engine/base/text.hpp",
    "cstdlib": "CHECK from engine/base/check.hpp",
    "expected": "Result<T> from engine/base/result.hpp",
}
ENGINE_INSTEAD_DEFAULT = "pure C++, or move the work to a backend"

# Bans that one file may break: the hook of a failed CHECK is reached from anywhere.
ENGINE_CALLS_EXEMPT = {"engine/base/check.cpp": {"thread_local"}}

_CHOICES = "choose() from engine/base/choices.hpp"
_NOW = "`now`, an argument of every handler"
_INTEGERS = "integers: fixed point, or cross-multiplied fractions in 128 bits"

# (pattern, what it is, what to use instead), on code without comments and strings.
DETERMINISTIC_CALLS = [
    (r"\b(?:std::)?s?rand\s*\(", "rand()", _CHOICES),
    (r"\bstd::(?:random_device|mt19937\w*|\w+_distribution|shuffle|sample)\b",
     "the standard's randomness", _CHOICES),
    (r"\bstd::(?:time|clock)\s*\(|(?<![\w.:>])time\s*\(\s*(?:nullptr|NULL|0)\s*\)",
     "the wall clock", _NOW),
    (r"\b(?:gettimeofday|clock_gettime)\s*\(", "the wall clock", _NOW),
    (r"\bstd::hash\b", "std::hash", "Digest from engine/base/digest.hpp, or an ordered map"),
    (r"\bstd::unordered_\w+", "an unordered container", _UNORDERED),
]
ENGINE_CALLS = [
    (r"\bstd::function\b", "std::function", "a template parameter or an interface"),
    (r"\b(?:float|double)\b", "floating point", _INTEGERS),
    (r"\bstd::(?:sqrt|cbrt|pow|exp|exp2|log|log2|log10|floor|ceil|round|trunc|fmod|l?lround|sin|cos"
     r"|tan)\s*\(", "libm", _INTEGERS),
    (r"(?<![\w.:>])(?:sqrt|pow|exp2?|log2|log10|fmod|l?lround)\s*\(", "libm", _INTEGERS),
    (r"\bthread_local\b", "thread_local", "a member: the engine has no globals and no threads"),
    (r"(?<![\w.:>])assert\s*\(", "assert", "CHECK, which is on in every build"),
    (r"(?<![\w.:>])(?:std::)?getenv\s*\(", "getenv", "an option, which the history records"),
]

FUNCTION_LINES_MAX = 70

TEXT_SUFFIXES = set(
    ".cpp .hpp .py .sh .cmake .txt .md .yaml .yml .json .proto .lua .in .toml .csv".split()
)
TEXT_NAMES = {"dev", ".ci/run", ".clang-tidy", ".clang-format", ".editorconfig", ".gitignore"}

# This folder spells the words out in order to forbid them.
WORDS_EXEMPT = ["tools/tidy"]

WORDS = [
    (r"\b(?:TODO|FIXME|XXX)\b", "an unkept promise", "a finished thing, or an issue"),
    (r"(?<![\w.}-])/(?:work|tmp|home|root)(?:/|\b)", "a path of one machine",
     "a relative path, an option, or testing::TempDir()"),
]

# This is the mark that begins a comment, for each ending of the name of a source file.
COMMENT_MARKS = {".cpp": "//", ".hpp": "//", ".proto": "//", ".js": "//", ".py": "#", ".sh": "#", ".cmake": "#", "CMakeLists.txt": "#"}
# A comment with one of these beginnings or this end refers to something that it does not name.
COMMENT_BEGINNINGS = ("Of ", "That ", "That, ")
COMMENT_END = "The same."

# No code decides by the wording of a message, so that any message can be reworded. These names hold messages.
MESSAGE_NAMES = "message|why|what|detail|sentence|cause|failure|obstacle|refusal|error|remedy|problem|warning"
# These read the texts of released programs and of Mesos, which cannot change.
_CLASSIFIERS = ["services/report/released_texts.cpp", "services/reconcile/end_cause.cpp", "api/error_texts.cpp"]
# These read the texts of Docker, etcd, curl and libarchive.
_READERS_OF_OTHERS = ["backends/linux/containers/containerizers/docker/keeper/image_pull.cpp",
                      "backends/linux/containers/containerizers/docker/keeper/launch.cpp",
                      "backends/linux/io/coordination/etcd/etcd_answer.cpp", "backends/linux/daemon/accounts/machine_calls.cpp",
                      "cli/linux/machine/machine_start.cpp", "backends/linux/containers/fetch/curl_client.cpp",
                      "backends/linux/containers/archive/tar_reader.cpp"]
# These only edit a message for its reader: they move its place, or avoid saying a part twice.
_EDITORS = ["cli/flags/flags.cpp", "cli/linux/daemons/serve.cpp", "cli/linux/options/store_flags.cpp",
            "cli/linux/registry/registry_place.cpp", "cli/linux/services/namespace_search.cpp", "planning/sweep/sweep_plan.cpp",
            "engine/demand/validation.cpp", "model/reader/build_policy.cpp", "model/reader/external_section.cpp",
            "model/reader/resource_texts.cpp", "model/reader/scalar_reader.cpp"]
MESSAGE_READERS = {*_CLASSIFIERS, *_READERS_OF_OTHERS, *_EDITORS}
