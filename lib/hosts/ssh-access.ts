import { NODE_PATHS, type NodeAccess } from '../clients/node/access.js';
import { configurationFile } from './corosync/file.js';
import type { Host } from './runner.js';
import { runOrThrow, type Setup } from './setup.js';

/** Keeps a command line within the kernel's limit. */
const PATHS_PER_COMMAND = 500;

/** `NodeAccess` through commands, which run locally or over SSH. In a lab, `list` and `remove` must not be used. */
export function accessTo(setup: Pick<Setup, 'context' | 'runner' | 'services'>, host?: Host): NodeAccess {
  const { context, runner, services } = setup;
  const resolvePath = (path: string): string => (path === NODE_PATHS.corosync ? configurationFile(context.env) : path);
  const script: NodeAccess['script'] = (text, args, input) =>
    runOrThrow(setup, host, ['sh', '-ec', text, ...args], input);
  return {
    script,
    read: (path) => runner.read(host, resolvePath(path)),
    async write(path, content, mode, owner) {
      await runner.write(host, resolvePath(path), content, mode);
      if (owner) await runOrThrow(setup, host, ['chown', `${owner}:haclient`, path]);
    },
    list: async (path) => (await script('[ ! -d "$1" ] || ls -Apq "$1"', ['list-directory', path])).match(/.+/g) ?? [],
    isPresent: async (path, kind) =>
      (await runner.run(host, ['test', kind === 'disk' ? '-b' : '-d', path])).status === 0,
    async remove(paths) {
      for (let from = 0; from < paths.length; from += PATHS_PER_COMMAND)
        await runOrThrow(setup, host, ['rm', '-rf', ...paths.slice(from, from + PATHS_PER_COMMAND).map(resolvePath)]);
    },
    run: (...argv) => runner.run(host, argv).then(({ status, stdout }) => (status === 0 ? stdout : undefined)),
    async state(unit) {
      const { active, enabled } = await services.state(host, unit);
      return { running: active === 'active', enabled: enabled === 'enabled' };
    },
    disable: async (unit) => (await services.state(host, unit)).enabled === 'enabled' && services.disable(host, unit),
  };
}
