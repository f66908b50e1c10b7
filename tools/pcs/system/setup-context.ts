import { configuredLogins } from '../../../lib/command/crm-conf.js';
import type { SetupContext } from '../../../lib/hosts/context.js';
import { lookUpDc } from '../../../lib/hosts/controller.js';
import { sshRunner } from '../../../lib/hosts/ssh.js';
import { insideLab } from '../../../lib/lab/reach.js';
import { hostNameOf } from '../../../lib/os/lab.js';
import type { PcsContext } from '../cli/context.js';
import { runTool } from './tool.js';

/** For code that pcs shares with crm, which reaches other nodes through ssh. */
export function setupContext(context: PcsContext): SetupContext {
  const { env, world } = context;
  const host = hostNameOf(env);
  return {
    env,
    host,
    now: () => world.now(),
    sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    cib: () => context.cib(),
    runner: async (login) =>
      sshRunner({
        self: [host, 'localhost'],
        env,
        users: configuredLogins(env),
        disabled: false,
        interactive: world.terminal,
        withoutSudo: process.getuid?.() !== 0,
        ...insideLab(env),
        ...login,
      }),
    runTool: (name, args) => runTool(context, name, args),
    currentDc: () => lookUpDc({ runTool: (name, args) => runTool(context, name, args) }),
  };
}
