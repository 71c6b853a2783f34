# How meseta-up.service reaches the masters: `master`, `credential` and the TLS flags of
# `man meseta-up`. To give it services: sudo -u meseta-up meseta up FILE

master: 127.0.0.1:5050
