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

export class UnknownResult extends Error {
  constructor() {
    super('The server does not answer. The change may have been made: check before you try again.');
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

const ASK_AGAIN_MS = 1000;
const MAX_UNANSWERED = 30;
/** From a host that forwards the request, or from a proxy. */
const isGatewayError = (status: number): boolean => status >= 502 && status <= 504;
const STILL_RUNNING = 202;

const isLostReply = (error: unknown): boolean => !(error instanceof RequestError) || isGatewayError(error.status);

/** Sends a change. If its reply is lost, it may still have been made, so the server is asked for that reply. */
export async function postChange<Body>(path: string, body: unknown): Promise<Body> {
  const query = `?attempt=${crypto.getRandomValues(new Uint32Array(2)).join('-')}`;
  const result = address(`attempt${query}`);
  try {
    return await post<Body>(path + query, body);
  } catch (error) {
    if (!isLostReply(error)) throw error;
  }
  for (let unanswered = 0; unanswered < MAX_UNANSWERED; ) {
    await new Promise((resolve) => setTimeout(resolve, ASK_AGAIN_MS));
    try {
      const response = await fetch(result);
      if (response.status !== STILL_RUNNING) return await bodyOf<Body>(response);
    } catch (error) {
      if (!isLostReply(error)) throw error;
      unanswered++;
    }
  }
  throw new UnknownResult();
}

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
