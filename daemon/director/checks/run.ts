import type { Check } from '../configuration/check.js';
import type { CheckResult } from '../core.js';
import { Conversation } from './conversation.js';
import { askPlainly, askRadius, askSip } from './datagrams.js';
import { askDns } from './dns.js';
import { checkHttp } from './http.js';
import { talkOf } from './lines.js';
import { checkLogin, LOGINS } from './logins.js';
import { checkExternal, ping } from './program.js';

/**
 * Find out whether a server works. Each check has its own limit of time, and none waits for another.
 * @param negotiate speak with it; otherwise it is enough that it takes a connection
 */
export async function runCheck(
  check: Check,
  negotiate: boolean,
  env: Readonly<Record<string, string | undefined>>,
): Promise<CheckResult> {
  try {
    return { up: true, text: await answerOf(check, negotiate, env) };
  } catch (error) {
    return { up: false, text: error instanceof Error ? error.message : String(error) };
  }
}

async function answerOf(
  check: Check,
  negotiate: boolean,
  env: Readonly<Record<string, string | undefined>>,
): Promise<string> {
  if (check.type === 'on') return 'Success';
  if (check.type === 'external' || check.type === 'external-perl') return checkExternal(check, env);
  const isMute = check.transport === 'udp' && !negotiate;
  if (check.type === 'ping' || isMute) return ping(check, env);
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), negotiate ? check.negotiateTime : check.connectTime);
  try {
    return await (negotiate ? negotiateWith : connect)(check, limit.signal);
  } catch (error) {
    throw limit.signal.aborted ? new Error('timed out') : error;
  } finally {
    clearTimeout(timer);
  }
}

async function connect(check: Check, signal: AbortSignal): Promise<string> {
  (await Conversation.open(check, signal)).close();
  return 'Success';
}

function negotiateWith(check: Check, signal: AbortSignal): Promise<string> {
  if (check.service === 'dns') return askDns(check, signal);
  if (check.service === 'radius') return askRadius(check, signal);
  if (check.service === 'sip' && check.transport === 'udp') return askSip(check, signal);
  if (check.transport === 'udp' && (check.service === 'udp' || check.service === 'simpletcp'))
    return askPlainly(check, signal);
  const login = LOGINS[check.service];
  if (login) return checkLogin(login, check, signal);
  const talk = talkOf(check);
  if (talk) return talk(check, signal);
  return checkHttp(check, signal);
}
