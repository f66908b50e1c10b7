/** Faults around actions that last minutes. */
import { BUNDLED, CONTAINER } from './configuration.js';
import { type LongAction, PENDING_DELAY_MS, type Selection } from './long-actions.js';
import { move, parameter, refresh } from './operator.js';
import type { Run } from './run.js';
import type { Site } from './site.js';

/** An operator's change may cause no such action, as with a move of a sticky resource. */
const BEGIN_TIMEOUT_MS = 20_000;

/** The actions that an operator can cause in this cluster, by task. */
function causableActions({ configuration }: Site): Record<string, readonly string[]> {
  const { exclusive, cloned, promotable, promotableMeta, hasVm, hasExtra, instances, cib, bundle } = configuration;
  // The bundle's service is drawn about as often as all others together.
  const bundled = bundle ? exclusive.map(() => BUNDLED) : [];
  const services = [...exclusive, ...cloned, ...(hasExtra ? ['x'] : []), ...(instances ? ['u'] : []), ...bundled];
  const devices = cib.includes('<primitive id="fence"') ? ['fence'] : [];
  const migrating = hasVm ? ['vm'] : [];
  return {
    start: [...services, ...devices, ...devices],
    stop: services,
    probe: [...exclusive, ...cloned, ...bundled],
    promote: promotable,
    demote: promotable,
    notify: [
      ...(promotableMeta['notify'] === 'true' ? promotable.filter((id) => id !== BUNDLED) : []),
      ...(bundle?.notifies ? [BUNDLED] : []),
    ],
    migrate_to: migrating,
    migrate_from: migrating,
    ...(configuration.hasLongUnfencing && { unfencing: devices }),
  };
}

/** The CIB may lack the pending entry of this action: it comes late, or a cleanup erases it. */
function maybeHide(site: Site, action: LongAction): void {
  const { random, timeline } = site;
  if (random.chance(0.4)) site.longActions.delayPendingEntry(action, random.between(2000, PENDING_DELAY_MS));
  if (!random.chance(0.3)) return;
  timeline.after(random.between(100, 10_000), () => {
    site.note(`*** cleanup of ${action.resource}`);
    refresh(site, action.resource);
  });
}

function prolong(site: Site, selection: Selection): void {
  site.longActions.prolong(selection, (action) => maybeHide(site, action));
}

/** An operator causes an action that lasts minutes. */
function causeLongAction(site: Site): void {
  const { random, reality } = site;
  const [task, resources] = random.pick(Object.entries(causableActions(site)).filter(([, ids]) => ids.length > 0));
  const resource = random.pick(resources);
  const elsewhere = site.nodelist.filter(({ name }) => !reality.of(name).has(resource));
  site.note(`*** the operator causes a ${task} of ${resource}`);
  prolong(site, { resource, task });
  if (task === 'probe') refresh(site, resource);
  else if (task.startsWith('migrate') && elsewhere[0])
    void site.change(site.dc, move(resource, random.pick(elsewhere)));
  else void site.change(site.dc, parameter(resource, 100 + random.below(1e6)));
}

/** Amid other faults: the operator causes a long action, or one of the cluster's next actions is long. */
export function injectLongAction(site: Site): void {
  const { random } = site;
  if (random.chance(0.5)) causeLongAction(site);
  else prolong(site, random.chance(0.5) ? {} : { task: random.pick(Object.keys(causableActions(site))) });
}

/** A service crashes, or loses its node. The oracle then awaits its recovery. */
export function failService({ site, oracle, faults }: Run, service: string, losesNode: boolean): void {
  const [node] = oracle.independence.placesOf(service);
  if (node === undefined) return;
  site.note(`*** ${node}: ${losesNode ? 'crashes with' : 'kill the processes of'} ${service}`);
  if (losesNode) faults.crash(node);
  else {
    if (service === 'a') oracle.checksDependencies = false;
    site.reality.set(node, service, undefined);
  }
  oracle.independence.serviceFailed(service);
}

/** The loss of a remote or guest node, or of its host, has a longer bound. */
function isPlainNode({ remotes, guests, reality }: Site, node: string): boolean {
  const hasGuest = guests.some(({ container }) => reality.of(node).has(container));
  return !hasGuest && [...remotes.values()].every(({ name, host }) => ![name, host].includes(node));
}

/** On a settled cluster, a service fails during a long action. */
export async function failDuringLongAction(run: Run): Promise<void> {
  const { site } = run;
  const { random, longActions, configuration } = site;
  const { independence } = run.oracle;
  const { exclusive, promotable, hasExtra, operations } = configuration;
  causeLongAction(site);
  await run.pass(BEGIN_TIMEOUT_MS, () => !longActions.areOver);
  longActions.cancel();
  if (longActions.areOver) return;
  await run.pass(random.between(0, random.pick([1000, 15_000])));
  const services = [...exclusive, ...promotable, ...(hasExtra ? ['x'] : [])].filter((id) => id !== CONTAINER);
  const untied = services.filter((id) => !independence.isTied(id, longActions.begun.slice(-1)));
  const service = random.pick(untied.length > 0 && random.chance(0.8) ? untied : services);
  const restarts = (operations['monitor']?.['on-fail'] ?? 'restart') === 'restart';
  const mayLoseNode = independence.placesOf(service).every((node) => isPlainNode(site, node));
  if (restarts || mayLoseNode) failService(run, service, mayLoseNode && (!restarts || random.chance(0.5)));
  await run.until(`the bound for ${service} has passed`, () => independence.awaited.size === 0);
}
