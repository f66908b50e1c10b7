import { isUtf8 } from 'node:buffer';
import type { Form, Reply } from '../../../lib/clients/pcsd/request.js';
import { LabLayout } from '../../../lib/lab/layout.js';
import { isLab } from '../../../lib/os/lab.js';
import { SUPERUSER } from '../../../lib/pcsd/access.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { listed, plural } from '../output/text.js';

/**
 * The nodes of a loopback lab need neither pcsd nor a login: their requests run in this process. Write access to a
 * lab's files gives full control of it.
 */

/** The current loopback lab. Undefined outside a lab, or if its nodes are separate hosts. */
export function labOf({ env }: Pick<PcsContext, 'env'>): LabLayout | undefined {
  const directory = env['METRONOME_LAB'];
  const layout = directory && isLab(env) ? new LabLayout(directory) : undefined;
  return layout?.exists ? layout : undefined;
}

/** @throws Refused if a node is not in the lab */
export function checkNodes({ settings }: LabLayout, names: readonly string[]): void {
  const unknown = names.filter((name) => !settings.nodes.includes(name));
  if (unknown.length === 0) return;
  throw new Refused(`${listed(unknown)} ${plural(unknown, 'is')} not in this lab: 'crm lab add' adds a node`);
}

const textOf = (value: string | Uint8Array): string =>
  // Binary values are decoded as Latin-1, as in pcsd.
  typeof value === 'string' ? value : Buffer.from(value).toString(isUtf8(value) ? 'utf8' : 'latin1');

/**
 * Runs a pcsd request on a lab node.
 * @param seconds the timeout
 */
export async function requestLabNode(
  context: PcsContext,
  layout: LabLayout,
  node: string,
  action: string,
  form: Form,
  seconds: number,
): Promise<Reply> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<Reply>((resolve) => {
    const reason = `Operation timed out after ${seconds * 1000} milliseconds`;
    timer = setTimeout(() => resolve({ kind: 'timeout', reason }), seconds * 1000);
  });
  try {
    return await Promise.race([timeout, runRequest(context, layout, node, action, form)]);
  } finally {
    clearTimeout(timer);
  }
}

async function runRequest(
  { world }: PcsContext,
  layout: LabLayout,
  node: string,
  action: string,
  form: Form,
): Promise<Reply> {
  const [{ labHost }, { runRoute }, { ROUTES }, { handleCommand }] = await Promise.all([
    import('../../../lib/lab/host.js'),
    import('../../../lib/pcsd/routes/route.js'),
    import('../../../lib/pcsd/routes/table.js'),
    import('../../../lib/pcsd/api/api.js'),
  ]);
  const host = labHost(layout, node, world.env, () => world.now().getTime());
  const user = { name: SUPERUSER, groups: [] };
  const [, command] = /^api\/v1\/(.*)$/.exec(action) ?? [];
  const route = ROUTES[action];
  if (command === undefined && !route) return { kind: 'answered', status: 404, body: '' };
  const { status, body } = route
    ? await runRoute(route, new Map(Object.entries(form).map(([name, value]) => [name, textOf(value)])), host, user)
    : await handleCommand(host, user, (command as string).split('/'), JSON.parse(String(form['json'])));
  return { kind: 'answered', status, body: textOf(body) };
}
