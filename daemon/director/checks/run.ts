import type { Check } from '../configuration/check.js';
import type { CheckResult } from '../core.js';
import { Conversation } from './conversation.js';
import { checkRadius, checkSip, checkUdp } from './datagrams.js';
import { checkDns } from './dns.js';
import { checkHttp } from './http.js';
import { lineCheckFor } from './lines.js';
import { checkLogin, LOGINS } from './logins.js';
import { checkExternal, ping } from './program.js';

/**
 * Run one health check. Checks run concurrently, each with its own timeout.
 * @param negotiate use the service's protocol; otherwise a successful connection is enough
 */
export async function runCheck(
  check: Check,
  negotiate: boolean,
  env: Readonly<Record<string, string | undefined>>,
): Promise<CheckResult> {
  try {
    return { up: true, text: await performCheck(check, negotiate, env) };
  } catch (error) {
    return { up: false, text: error instanceof Error ? error.message : String(error) };
  }
}

async function performCheck(
  check: Check,
  negotiate: boolean,
  env: Readonly<Record<string, string | undefined>>,
): Promise<string> {
  if (check.type === 'on') return 'Success';
  if (check.type === 'external' || check.type === 'external-perl') return checkExternal(check, env);
  const isConnectionless = check.transport === 'udp' && !negotiate;
  if (check.type === 'ping' || isConnectionless) return ping(check, env);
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
  if (check.service === 'dns') return checkDns(check, signal);
  if (check.service === 'radius') return checkRadius(check, signal);
  if (check.service === 'sip' && check.transport === 'udp') return checkSip(check, signal);
  if (check.transport === 'udp' && (check.service === 'udp' || check.service === 'simpletcp'))
    return checkUdp(check, signal);
  const login = LOGINS[check.service];
  if (login) return checkLogin(login, check, signal);
  const lineCheck = lineCheckFor(check);
  if (lineCheck) return lineCheck(check, signal);
  return checkHttp(check, signal);
}
