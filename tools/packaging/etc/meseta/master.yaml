# Flags of meseta-master.service. `man meseta-master` lists them.
#
# The master listens on 127.0.0.1:5050, and asks no client for credentials. So each user of this
# computer can run tasks on its agents, also as root. `credentials`, `authenticate_frameworks` and
# `acls` limit that.

work_dir: /var/lib/meseta/meseta-master
log_dir: /var/log/meseta/master
