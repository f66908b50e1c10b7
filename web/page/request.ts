import type { State } from '../view/update.js';

/** An error response, with a message for the user. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

async function answerOf<Answer>(response: Response): Promise<Answer> {
  const answer = await response.json();
  if (!response.ok) throw new Refusal(response.status, answer.message);
  return answer as Answer;
}

/** The base path for the local cluster, or for another host's cluster. */
const pathTo = (host: string | undefined): string => (host === undefined ? '/page' : `/via/${host}/page`);
let current: string | undefined;

/** Directs later requests to this host's cluster; undefined selects the local one. */
export function selectHost(host: string | undefined): void {
  current = host;
}

export const address = (path: string): string => `${pathTo(current)}/${path}`;

export const get = async <Answer>(path: string): Promise<Answer> => answerOf(await fetch(address(path)));

const send = async <Answer>(url: string, body: unknown): Promise<Answer> =>
  answerOf(
    await fetch(url, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    }),
  );

export const post = <Answer>(path: string, body: unknown): Promise<Answer> => send(address(path), body);

/** The session belongs to this server, whichever cluster is selected. */
export const logIn = <Answer>(form: unknown): Promise<Answer> => send(`${pathTo(undefined)}/login`, form);
export const logOut = (): Promise<unknown> => send(`${pathTo(undefined)}/logout`, {});
/** A server that cannot be reached may still have the session. */
export const hasSession = (): Promise<boolean> =>
  fetch(`${pathTo(undefined)}/hosts`).then(
    ({ status }) => status !== 401,
    () => true,
  );
export const otherHosts = (): Promise<string[]> =>
  fetch(`${pathTo(undefined)}/hosts`).then((answer) => answerOf(answer));
export const stateAt = (host: string | undefined): Promise<State> =>
  fetch(`${pathTo(host)}/state`).then((answer) => answerOf(answer));
