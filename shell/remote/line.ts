/** What `--host` adds to a line: a connection before it, the refusal of its command, and the verdict on a loss. */
import { ignoreCibError } from '../../cib/result/error.js';
import { clusterNode } from '../../lib/os/cluster-node.js';
import type { RemoteNode } from '../../lib/remote/node.js';
import { failedChange } from '../change/options.js';
import type { Command } from '../level.js';
import type { LineResult } from '../run.js';
import type { Session } from '../session.js';
import { refusal, worksRemotely } from './declared.js';

/** An agent that was installed meanwhile is known to a command after this time. */
const SURVEY_LIFETIME_MS = 5000;

const remoteNode = (): RemoteNode => clusterNode as RemoteNode;

/**
 * @param input absent until the command's words have been read
 * @throws CibError `ENOTSUP` unless the command is declared
 */
export function admitRemotely(session: Session, command: Command, words: readonly string[], input?: unknown): void {
  if (worksRemotely(session.level, session.stack[0] ?? session.level, command, input)) return;
  throw refusal(remoteNode().target, [...session.command.split('.'), ...words]);
}

const backgroundSessions = new WeakSet<Session>();

/** Its lines neither log in nor repeat the survey, since a command of the user's may be running. */
export function inBackground(session: Session): Session {
  backgroundSessions.add(session);
  return session;
}

/**
 * A line has one connection. If that is lost, the line fails: a check may have taken the loss for an absent agent or
 * daemon, and no write follows it.
 */
export async function overConnection(session: Session, action: () => Promise<LineResult>): Promise<LineResult> {
  if (backgroundSessions.has(session)) return action();
  const node = remoteNode();
  await node.refresh('command', SURVEY_LIFETIME_MS).catch(({ message }: Error) => session.say('warning', message));
  const { writes, failure: before } = node;
  const result = await action();
  const { failure } = node;
  if (!failure || failure === before) return result;
  const hasWritten = node.writes > writes;
  const outcome = hasWritten
    ? "the change may be in effect: see 'crm cib log' and 'crm status'"
    : 'this command has changed nothing';
  session.answer?.failWith(failure);
  session.say('error', `${failure.message}; ${outcome}`);
  return hasWritten ? failedChange(session, result) : { ...result, ok: false, status: result.status || 1 };
}

/** For the prompt, which finds the daemons again only by a new survey. */
export const reconnectQuietly = (): Promise<void> => remoteNode().refresh('background', 0).catch(ignoreCibError);

export const isUnreachable = (): boolean => remoteNode().failure !== undefined;
