// Requests to the master that has served the page. All addresses are relative to the page.

export class Refusal extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

// Throws a Refusal unless the answer is a success. The status 307 means that another master leads.
export async function request(path, options = {}) {
  // `location.origin` never has a user and a password, which fetch() would refuse.
  const response = await fetch(new URL(path, location.origin + location.pathname), {redirect: 'manual', ...options});
  if (response.type === 'opaqueredirect') throw new Refusal(307, 'This master is not the leader');
  if (!response.ok) throw new Refusal(response.status, (await response.text()).trim() || response.statusText);
  return response;
}

export const withQuery = (path, parameters) => `${path}?${new URLSearchParams(parameters)}`;

export async function page(path, parameters, options) {
  return (await request(parameters ? withQuery(path, parameters) : path, options)).json();
}

// Sends a call to the operator API.
export function call(type, fields) {
  const body = JSON.stringify({type, [type.toLowerCase()]: fields});
  return request('api/v1', {method: 'POST', headers: {'Content-Type': 'application/json'}, body});
}
