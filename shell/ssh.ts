import { hostname } from 'node:os';
import { splitLogins } from '../lib/command/crm-conf.js';
import type { Login, Runner } from '../lib/hosts/runner.js';
import { sshRunner } from '../lib/hosts/ssh.js';
import { insideLab } from '../lib/lab/reach.js';
import { isLabCopy } from '../lib/os/lab.js';
import type { Preferences } from './preferences/preferences.js';
import type { Session } from './session.js';

export const loginsIn = (preferences: Preferences): string[] => splitLogins(preferences.get('core.hosts'));

/** Runs programs on the nodes with the user's SSH options. */
export const runnerFor = (session: Session, preferences: Preferences, login: Login = {}): Runner =>
  sshRunner({
    // A lab copy may have a node named after this host, which must not count as local.
    self: isLabCopy(session.env) ? [session.host] : [session.host, hostname(), 'localhost'],
    env: session.env,
    // `init` and `join` add entries while they run.
    get users() {
      return loginsIn(preferences);
    },
    disabled: preferences.isOn('core.no_ssh'),
    as: preferences.get('core.user') || undefined,
    // A caller gets no more rights on another node than on this one.
    withoutSudo: process.getuid?.() !== 0,
    interactive: session.canAsk,
    trace: (text) => session.debug(text),
    ...insideLab(session.env),
    ...login,
  });
