import type { PcsdHost } from '../../../lib/pcsd/host.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';

/**
 * Runs a pcsd route in this process, for the internal `pcs` commands that upstream's pcsd and scripts call.
 * @returns the text to print
 * @throws Refused
 */
export async function runLocalRoute(context: PcsContext, name: string, form: Readonly<Record<string, string>>) {
  const { status, body } = await requestLocally(context, name, form);
  if (status !== 200) throw new Refused(body.trim());
  return body.trimEnd();
}

/** Like `runLocalRoute`, but returns pcsd's reply. */
export async function requestLocally(context: PcsContext, name: string, form: Readonly<Record<string, string>>) {
  const [{ runRoute }, { ROUTES }, host] = await Promise.all([
    import('../../../lib/pcsd/routes/route.js'),
    import('../../../lib/pcsd/routes/table.js'),
    localHost(context),
  ]);
  const route = ROUTES[name];
  if (!route) throw new Error(`unknown route ${name}`);
  const { status, body } = await runRoute(route, new Map(Object.entries(form)), host, {
    name: 'hacluster',
    groups: [],
  });
  return { kind: 'answered', status, body: String(body) } as const;
}

export async function localHost({ world }: PcsContext): Promise<PcsdHost> {
  if (world.pcsdHost) return world.pcsdHost;
  const { systemHost } = await import('../../../lib/pcsd/system.js');
  return systemHost(
    world.env,
    () => world.now().getTime(),
    () => {},
  );
}
