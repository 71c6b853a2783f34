"""The protobufs of the v0 protocol, as strict as the parser of one version of Mesos.

    encode("KillTask", {"framework_id": "f", "task_id": "t"}, "0.21")  ->  bytes
    decode("KillTask", bytes, "0.21")  ->  the same dictionary, or ValueError where libmesos drops the message

An id is a text, and bytes are bytes. After the type of a field, `*` is repeated, `!` required, `!0.22` required up to that
version, and `@0.23` known since that version. A message can also be given as bytes.
"""

import functools
import re
import struct
from typing import Any, NamedTuple

import wire

NEWEST = "1.11"

ENUMS = {
    "CallType": """SUBSCRIBE 1, TEARDOWN 2, ACCEPT 3, DECLINE 4, REVIVE 5, KILL 6, ACKNOWLEDGE 8, RECONCILE 9, MESSAGE 10, REQUEST 11,
                   SUPPRESS 12, UPDATE_FRAMEWORK 17@1.9""",
    "OperationType": "LAUNCH 1, RESERVE 2, UNRESERVE 3, CREATE 4, DESTROY 5, LAUNCH_GROUP 6@1.1",
    "ValueType": "SCALAR 0, RANGES 1, SET 2, TEXT 3",
    "TaskState": """TASK_STARTING 0, TASK_RUNNING 1, TASK_FINISHED 2, TASK_FAILED 3, TASK_KILLED 4, TASK_LOST 5, TASK_STAGING 6,
                    TASK_ERROR 7@0.21, TASK_KILLING 8@0.28, TASK_DROPPED 9@1.1, TASK_UNREACHABLE 10@1.1, TASK_GONE 11@1.1,
                    TASK_GONE_BY_OPERATOR 12@1.1, TASK_UNKNOWN 13@1.1""",
    "Source": "SOURCE_MASTER 0, SOURCE_SLAVE 1, SOURCE_EXECUTOR 2",
    "Reason": """REASON_EXECUTOR_TERMINATED 1, REASON_INVALID_OFFERS 6, REASON_RECONCILIATION 9, REASON_SLAVE_RESTARTED 12,
                 REASON_TASK_INVALID 14, REASON_TASK_UNAUTHORIZED 15, REASON_EXECUTOR_REREGISTRATION_TIMEOUT 24@0.26""",
    "CapabilityType": """REVOCABLE_RESOURCES 1, TASK_KILLING_STATE 2@0.28, GPU_RESOURCES 3@1.0, PARTITION_AWARE 5@1.1, MULTI_ROLE 6@1.2,
                         REGION_AWARE 8@1.4""",
    "ContainerType": "DOCKER 1, MESOS 2@0.21",
    "ExecutorType": "DEFAULT 1, CUSTOM 2",
    "DiskType": "PATH 1, MOUNT 2, BLOCK 3@1.5, RAW 4@1.5",
    "Mode": "RW 1, RO 2",
}

SHARED = {
    "Text": "value 1 string!",
    "FrameworkInfo": """user 1 string!, name 2 string!, id 3 ID, failover_timeout 4 double, checkpoint 5 bool, role 6 string,
                        hostname 7 string, principal 8 string, capabilities 10 Capability*@0.23, roles 12 string*@1.2""",
    "Capability": "type 1 CapabilityType!0.28",
    "MasterInfo": "id 1 string!, ip 2 number!, port 3 number!, pid 4 string, hostname 5 string, version 6 string@0.23, "
                  "address 7 Address@0.25",
    "Address": "hostname 1 string, ip 2 string, port 3 number!",
    "URL": "scheme 1 string!, address 2 Address!",
    "SlaveInfo": "hostname 1 string!, resources 3 Resource*, attributes 5 Attribute*, id 6 ID, port 8 number",
    "Attribute": "name 1 string!, type 2 ValueType!, scalar 3 Scalar, ranges 4 Ranges, text 5 Text",
    "Resource": """name 1 string!, type 2 ValueType!, scalar 3 Scalar, ranges 4 Ranges, role 6 string, disk 7 DiskInfo@0.22,
                   reservation 8 Reservation@0.23, allocation_info 11 Allocation@1.2, reservations 13 Reservation*@1.4""",
    "Scalar": "value 1 double!",
    "Ranges": "range 1 Range*",
    "Range": "begin 1 number!, end 2 number!",
    "Reservation": "principal 1 string!0.26",
    "Allocation": "role 1 string",
    "DiskInfo": "persistence 1 Persistence, volume 2 Volume, source 3 DiskSource@0.27",
    "Persistence": "id 1 string!, principal 2 string",
    "DiskSource": "type 1 DiskType!, path 2 Root, mount 3 Root",
    "Root": "root 1 string!1.2",
    "Volume": "container_path 1 string!, host_path 2 string, mode 3 Mode!",
    "Offer": """id 1 ID!, framework_id 2 ID!, slave_id 3 ID!, hostname 4 string!, resources 5 Resource*, executor_ids 6 ID*,
                attributes 7 Attribute*, url 8 URL@0.24, allocation_info 10 Allocation@1.2""",
    "Operation": """type 1 OperationType!0.28, launch 2 Launch, reserve 3 Resources, unreserve 4 Resources, create 5 Resources,
                    destroy 6 Resources, launch_group 7 LaunchGroup@1.1""",
    "Launch": "task_infos 1 TaskInfo*",
    "LaunchGroup": "executor 1 ExecutorInfo!, task_group 2 Launch!",
    "Resources": "resources 1 Resource*",
    "Request": "slave_id 1 ID, resources 2 Resource*",
    "Filters": "refuse_seconds 1 double",
    "TaskInfo": """name 1 string!, task_id 2 ID!, slave_id 3 ID!, resources 4 Resource*, executor 5 ExecutorInfo, data 6 bytes,
                   command 7 CommandInfo, container 9 ContainerInfo""",
    "ExecutorInfo": """executor_id 1 ID!, data 4 bytes, resources 5 Resource*, command 7 CommandInfo!1.0, framework_id 8 ID,
                       name 9 string, source 10 string, container 11 ContainerInfo, type 15 ExecutorType@1.1""",
    "CommandInfo": "environment 2 Environment, value 3 string, user 5 string, shell 6 bool, arguments 7 string*",
    "Environment": "variables 1 Variable*",
    "Variable": "name 1 string!, value 2 string!1.1, type 3 number@1.2, secret 4 Secret@1.2",
    "Secret": "type 1 number, value 3 Text",
    "ContainerInfo": "type 1 ContainerType!, volumes 2 Volume*",
    "KillPolicy": "grace_period 1 Duration",
    "Duration": "nanoseconds 1 number!",
    "TaskStatus": """task_id 1 ID!, state 2 TaskState!, data 3 bytes, message 4 string, slave_id 5 ID, timestamp 6 double,
                     executor_id 7 ID, source 9 Source@0.21, reason 10 Reason@0.21, uuid 11 bytes@0.22""",
    "Update": """framework_id 1 ID!, executor_id 2 ID, slave_id 3 ID, status 4 TaskStatus!, timestamp 5 double!, uuid 6 bytes!0.22,
                 latest_state 7 TaskState@0.21""",
}

CALLS = {
    "Call": """framework_id 1 ID, type 2 CallType!0.28, subscribe 3 Subscribe, accept 4 Accept, decline 5 Decline, kill 6 Task,
               acknowledge 8 Acknowledge, reconcile 9 Reconcile, message 10 Message, request 11 Requests, revive 15 Roles@1.2,
               suppress 16 Roles@1.2, update_framework 19 UpdateFramework@1.9""",
    "Subscribe": "framework_info 1 FrameworkInfo!, force 2 bool, suppressed_roles 3 string*@1.4, offer_constraints 4 Constraints@1.11",
    "UpdateFramework": "framework_info 1 FrameworkInfo!, suppressed_roles 2 string*, offer_constraints 3 Constraints",
    "Accept": "offer_ids 1 ID*, operations 2 Operation*, filters 3 Filters",
    "Decline": "offer_ids 1 ID*, filters 2 Filters",
    "Task": "task_id 1 ID!, slave_id 2 ID",
    "Acknowledge": "slave_id 1 ID!, task_id 2 ID!, uuid 3 bytes!",
    "Reconcile": "tasks 1 Task*",
    "Message": "slave_id 1 ID!, executor_id 2 ID!, data 3 bytes!",
    "Requests": "requests 1 Request*",
    "Roles": "roles 1 string*",
    "Constraints": "role_constraints 1 RoleEntry*",
    "RoleEntry": "key 1 string, value 2 Groups",
    "Groups": "groups 1 Group*",
    "Group": "attribute_constraints 1 Constraint*",
    "Constraint": "selector 1 Selector!, predicate 2 Predicate!",
    "Selector": "attribute_name 2 string",
    "Predicate": "text_equals 3 Text",
}

# Each is `mesos.internal.<name>Message`.
ENVELOPES = {
    "RegisterFramework": "framework 1 FrameworkInfo!",
    "ReregisterFramework": "framework 2 FrameworkInfo!, failover 3 bool!",
    "UnregisterFramework": "framework_id 1 ID!",
    "DeactivateFramework": "framework_id 1 ID!",
    "ResourceRequest": "framework_id 1 ID!, requests 2 Request*",
    "LaunchTasks": "framework_id 1 ID!, tasks 3 TaskInfo*, filters 5 Filters!, offer_ids 6 ID*",
    "ReviveOffers": "framework_id 1 ID!, roles 2 string*@1.2",
    "KillTask": "framework_id 1 ID!, task_id 2 ID!, kill_policy 3 KillPolicy@1.0",
    "StatusUpdateAcknowledgement": "slave_id 1 ID!, framework_id 2 ID!, task_id 3 ID!, uuid 4 bytes!",
    "ReconcileTasks": "framework_id 1 ID!, statuses 2 TaskStatus*",
    "FrameworkToExecutor": "slave_id 1 ID!, framework_id 2 ID!, executor_id 3 ID!, data 4 bytes!",
    "ExecutorToFramework": "slave_id 1 ID!, framework_id 2 ID!, executor_id 3 ID!, data 4 bytes!",
    "FrameworkRegistered": "framework_id 1 ID!, master_info 2 MasterInfo!",
    "FrameworkReregistered": "framework_id 1 ID!, master_info 2 MasterInfo!",
    "ResourceOffers": "offers 1 Offer*, pids 2 string*",
    "RescindResourceOffer": "offer_id 1 ID!",
    "StatusUpdate": "update 1 Update!, pid 2 string",
    "LostSlave": "slave_id 1 ID!",
    "ExitedExecutor": "slave_id 1 ID!, framework_id 2 ID!, executor_id 3 ID!, status 4 number!",
    "FrameworkError": "message 2 string!",
    "Authenticate": "pid 1 string!",
    "AuthenticationMechanisms": "mechanisms 1 string*",
    "AuthenticationStart": "mechanism 1 string!, data 2 bytes",
    "AuthenticationStep": "data 1 bytes!",
    "AuthenticationCompleted": "",
    "AuthenticationFailed": "",
    "AuthenticationError": "error 1 string",
    "RegisterExecutor": "framework_id 1 ID!, executor_id 2 ID!",
    "ReregisterExecutor": "executor_id 1 ID!, framework_id 2 ID!, tasks 3 TaskInfo*, updates 4 Update*",
    "ExecutorRegistered": """executor_info 2 ExecutorInfo!, framework_id 3 ID!, framework_info 4 FrameworkInfo!, slave_id 5 ID!,
                             slave_info 6 SlaveInfo!""",
    "ExecutorReregistered": "slave_id 1 ID!, slave_info 2 SlaveInfo!",
    "ReconnectExecutor": "slave_id 1 ID!",
    "RunTask": "framework_id 1 ID!0.22, framework 2 FrameworkInfo!, pid 3 string!0.23, task 4 TaskInfo!",
    "ShutdownExecutor": "executor_id 1 ID@0.23, framework_id 2 ID@0.23",
}

MESSAGES = SHARED | CALLS | ENVELOPES


class Field(NamedTuple):
    number: int
    kind: str
    is_repeated: bool
    is_required: bool


def at_least(version: str, other: str) -> bool:
    return [int(part) for part in version.split(".")] >= [int(part) for part in other.split(".")]


@functools.cache
def fields_of(message: str, version: str) -> dict[str, Field]:
    rows = re.findall(r"(\w+) (\d+) (\w+)(\*?)(!?)([\d.]*)@?([\d.]*)", MESSAGES[message])
    return {name: Field(int(number), kind, bool(repeated), bool(required) and at_least(until or NEWEST, version))
            for name, number, kind, repeated, required, until, since in rows if at_least(version, since or "0")}


@functools.cache
def values_of(enum: str, version: str) -> dict[str, int]:
    rows = re.findall(r"(\w+) (\d+)@?([\d.]*)", ENUMS[enum])
    return {name: int(number) for name, number, since in rows if at_least(version, since or "0")}


def encode_value(kind: str, value: Any, version: str) -> tuple[int, bytes]:
    if isinstance(value, bytes):
        return 2, wire.with_size(value)
    if kind in wire.SCALARS:
        return wire.encode_value(kind, value)
    if kind in ENUMS:
        return 0, wire.varint(values_of(kind, version)[value])
    return 2, wire.with_size(encode("Text", {"value": value}) if kind == "ID" else encode(kind, value, version))


def encode(message: str, content: dict, version: str = NEWEST) -> bytes:
    """Required fields can be left out, to make a bad message."""
    fields = fields_of(message, version)
    out = b""
    for name in sorted(content, key=lambda one: fields[one].number):
        field = fields[name]
        for value in content[name] if field.is_repeated else [content[name]]:
            wire_type, data = encode_value(field.kind, value, version)
            out += wire.varint(field.number << 3 | wire_type) + data
    return out


def decode_value(kind: str, value: Any, version: str) -> Any:
    if kind in ENUMS:
        return {number: name for name, number in values_of(kind, version).items()}.get(value)
    if kind == "number":
        return struct.unpack("q", struct.pack("Q", value))[0]
    if kind in wire.SCALARS:
        return value if kind == "bytes" else wire.decode_value(kind, value)
    return decode("Text", value)["value"] if kind == "ID" else decode(kind, value, version)


def decode(message: str, data: bytes, version: str = NEWEST) -> dict:
    fields = fields_of(message, version)
    names = {field.number: name for name, field in fields.items()}
    content: dict = {}
    at = 0
    while at < len(data):
        tag, at = wire.take_varint(data, at)
        value, at = wire.take_value(data, at, tag & 7)
        name = names.get(tag >> 3)
        if not name or (value := decode_value(fields[name].kind, value, version)) is None:
            continue
        content[name] = [*content.get(name, []), value] if fields[name].is_repeated else value
    if missing := [name for name, field in fields.items() if field.is_required and name not in content]:
        raise ValueError(f"Mesos {version} drops this: {message} lacks {missing}, or has an unknown value there: {content}")
    return content
