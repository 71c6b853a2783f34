// These functions set the connection flags from the login that `meseta login` has stored. A command
// uses the login if its flags name no other cluster. The files are:
//
//     ~/.config/meseta/login            a link to the folder of the current login
//     ~/.config/meseta/logins/NAME/     masters, ca.pem, credential.json, secret, and optionally
//                                       namespace and address (the --master of `meseta login`)
//
// A login's secret is sent only to its own cluster. If --master names another address, the login is
// not used.
#pragma once

#include <string>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Returns the folder with the user's settings, normally ~/.config/meseta. Returns an empty string
// if neither XDG_CONFIG_HOME nor HOME is set to an absolute path.
[[nodiscard]] std::string settings_folder();
// Returns the folder of the current login, or an empty string if there is no login.
[[nodiscard]] std::string current_login();
// Returns the first line of the file `name` in the folder `login`, or an empty string if the file
// is missing.
[[nodiscard]] std::string login_text(const std::string& login, const std::string& name);

// Sets --master, --credential and the TLS flags from the login folder `login`. Flags that are
// already set keep their values.
void use_login(const std::string& login, Flags& flags);
// Sets the connection flags from the current login. Does nothing if the flags already name another
// cluster, a credential, a configuration file or TLS settings.
void add_login(Flags& flags);
// Returns the folder of the login from which `flags` were set, or an empty string if no login was
// used.
[[nodiscard]] std::string login_in(const Flags& flags);

}  // namespace meseta::cli
