import type { State } from '../view/update.js';

/** An error response, with a message for the user. */
export class RequestError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

async function bodyOf<Body>(response: Response): Promise<Body> {
  const answer = await response.json();
  if (!response.ok) throw new RequestError(response.status, answer.message);
  return answer as Body;
}

/** The base path for the local cluster, or for another host's cluster. */
const pathTo = (host: string | undefined): string => (host === undefined ? '/page' : `/via/${host}/page`);
let current: string | undefined;

/** Directs later requests to this host's cluster; undefined selects the local one. */
export function selectHost(host: string | undefined): void {
  current = host;
}

export const address = (path: string): string => `${pathTo(current)}/${path}`;

export const get = async <Body>(path: string): Promise<Body> => bodyOf(await fetch(address(path)));

const send = async <Body>(url: string, body: unknown): Promise<Body> =>
  bodyOf(
    await fetch(url, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    }),
  );

export const post = <Body>(path: string, body: unknown): Promise<Body> => send(address(path), body);

/** The session belongs to this server, whichever cluster is selected. */
export const logIn = <Body>(form: unknown): Promise<Body> => send(`${pathTo(undefined)}/login`, form);
export const logOut = (): Promise<unknown> => send(`${pathTo(undefined)}/logout`, {});
/** Whether the session is still valid. Assumes that it is if the server is unreachable. */
export const hasSession = (): Promise<boolean> =>
  fetch(`${pathTo(undefined)}/hosts`).then(
    ({ status }) => status !== 401,
    () => true,
  );
export const otherHosts = (): Promise<string[]> => fetch(`${pathTo(undefined)}/hosts`).then((answer) => bodyOf(answer));
export const stateAt = (host: string | undefined): Promise<State> =>
  fetch(`${pathTo(host)}/state`).then((answer) => bodyOf(answer));
