import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, cloneOf, isCollective } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { CibError } from '../../../cib/result/error.js';
import { withSignalCleanup } from '../../../daemon/host/before-signal.js';
import { foresee } from '../../configuration/live/foresee.js';
import { Hold } from '../../configuration/live/hold.js';
import { WaitTimeout, waitUntil } from '../../configuration/live/wait.js';
import { type ResourceJob, readInput, readState } from '../job.js';
import { sendAll } from '../locations/commands.js';
import { banRequests, clearRequests } from '../locations/constrain.js';
import { endOf } from '../locations/lifetime.js';
import { isRunningOn } from '../why/why.js';
import { activeOn, isUnready, stopTimeoutFor, toSeconds, without } from './active.js';

/** Have the cluster stop a resource and start it again, everywhere or on a node. */
export async function restart(job: ResourceJob): Promise<undefined> {
  await new Restarter(job, runningPart(job)).run();
}

/** What is to be restarted. @throws CibError if it cannot be, after saying why */
function runningPart({ resource, node, report }: ResourceJob): Resource {
  const host = node?.name;
  const clone = cloneOf(resource);
  let part: Resource | undefined = bundleOf(resource) ?? resource;
  if (clone && !isRunningOn(part, host)) {
    // Another instance of it may run there
    const name = clone.unique ? part.id : withoutInstance(part.id);
    part = node && lookupOn(clone, name, host);
  }
  if (!part || !isRunningOn(part, host)) {
    const id = resource.historyId ?? resource.id;
    report.error(`${id} is not running ${host === undefined ? 'anywhere' : `on ${host}`} and so cannot be restarted`);
    throw new CibError('ENXIO');
  }
  if (!part.managed) {
    report.error('Unmanaged resources cannot be restarted.');
    throw new CibError('EAGAIN');
  }
  return part;
}

function lookupOn(resource: Resource, name: string, host: string | undefined): Resource | undefined {
  for (const child of resource.children) {
    if ((child.id === name || withoutInstance(child.id) === name) && isRunningOn(child, host)) return child;
    const inside = lookupOn(child, name, host);
    if (inside) return inside;
  }
  return undefined;
}

class Restarter {
  private readonly host: string | undefined;
  /** By what name it is stopped. */
  private readonly name: string;
  /** An instance is kept away from its node for a while; all else is told to be stopped. */
  private readonly byBan: boolean;
  private readonly hold: Hold;
  /** Seconds that are left of those given. */
  private secondsLeft: number;
  private current: readonly string[] = [];

  constructor(
    private readonly job: ResourceJob,
    private readonly resource: Resource,
  ) {
    const { node, request } = job;
    const clone = cloneOf(job.resource);
    this.host = node?.name;
    const whole = isCollective(resource);
    this.byBan = node !== undefined && (whole || clone !== undefined);
    const plain = clone?.unique ? resource.id : withoutInstance(resource.id);
    this.name = this.byBan && clone && !whole ? clone.id : plain;
    this.hold = new Hold(job.client, 'restart');
    this.secondsLeft = toSeconds(request.timeoutMs);
  }

  run(): Promise<void> {
    // A hold releases itself on a signal.
    return this.byBan
      ? withSignalCleanup(
          () => this.stopAndStart(),
          () => this.release(),
        )
      : this.stopAndStart();
  }

  private async stopAndStart(): Promise<void> {
    const { job, host } = this;
    const { cluster } = await this.look('Could not get new resource list');
    const before = activeOn(cluster.resources, host);
    this.current = before;
    try {
      await this.stop();
      const { cib } = await readInput(this.job);
      const { cluster: stopped } = await foresee(job.client, cib, job.context.now().getTime());
      const goal = activeOn(stopped.resources, host);
      await this.wait('stop', () => without(this.current, goal), false, cluster);
    } catch (error) {
      await this.giveUp(error);
    }
    await this.letStart();
    try {
      await this.wait('start again', () => without(before, this.current), true, cluster);
    } catch (error) {
      await this.giveUp(error);
    }
  }

  private async look(problem: string): Promise<{ cluster: Cluster }> {
    try {
      return await readState(this.job);
    } catch (error) {
      if (error instanceof CibError) this.job.report.error(problem);
      throw error;
    }
  }

  private async stop(): Promise<void> {
    const { job, name, host } = this;
    const { request, report } = job;
    try {
      if (this.byBan) {
        report.hush();
        const { lifetime, promoted } = request;
        const until = endOf(lifetime, job.context.now());
        await sendAll(job.client, banRequests(job.cib, { resource: name, node: host ?? '', until, promoted }));
      } else await this.hold.apply([this.resource.xml.id ?? name]);
    } catch (error) {
      if (error instanceof CibError) {
        report.error(`Could not set target-role for ${this.resource.id}: ${error.rc.description} (${error.rc.number})`);
      }
      throw error;
    }
  }

  /** Take back what keeps it stopped. */
  private release(): Promise<unknown> {
    const { client, request } = this.job;
    if (this.byBan) return sendAll(client, clearRequests(this.name, [this.host ?? ''], { force: request.force }));
    return this.hold.release();
  }

  private async letStart(): Promise<void> {
    try {
      await this.release();
    } catch (error) {
      if (error instanceof CibError) {
        const { description, number } = error.rc;
        this.job.report.error(`Could not unset target-role for ${this.resource.id}: ${description} (${number})`);
      }
      throw error;
    }
  }

  /** What was changed is put right before the reason is told. */
  private async giveUp(reason: unknown): Promise<never> {
    try {
      await this.release();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.job.report.error(error.message);
    }
    throw reason;
  }

  /** Wait until no resource is left to wait for. @throws CibError `ETIME` if in that time none is done with */
  private async wait(verb: string, left: () => string[], starting: boolean, cluster: Cluster): Promise<void> {
    const { report, request } = this.job;
    let delta = left();
    report.note(`Waiting for ${delta.length} resources to ${verb}:`);
    this.list(delta);
    const goesOn = () => delta.length > 0 || (starting && !isRunningOn(this.resource, this.host));
    let seen = cluster;
    while (goesOn()) {
      const before = delta.length;
      const seconds = request.timeoutMs === 0 ? stopTimeoutFor(seen, delta) : this.secondsLeft;
      await this.watch(seconds, (current) => {
        seen = current;
        // What depends on it may have started anywhere
        this.current = activeOn(seen.resources, starting ? undefined : this.host);
        if (starting)
          this.current = without(
            this.current,
            delta.filter((id) => isUnready(seen, id)),
          );
        delta = left();
        return !goesOn();
      });
      if (delta.length !== before) continue;
      const what = starting ? 'restart' : 'shutdown';
      report.error(`Could not complete ${what} of ${this.resource.id}, ${delta.length} resources remaining`);
      this.list(delta);
      throw new CibError('ETIME');
    }
  }

  private list(ids: readonly string[]): void {
    for (const id of ids) this.job.report.note(` * ${id}`);
  }

  /** Returns when the condition holds or the time is over. */
  private async watch(seconds: number, isDone: (cluster: Cluster) => boolean): Promise<void> {
    const { client, context, report } = this.job;
    if (seconds <= 0) return;
    const begun = context.now().getTime();
    report.flush(context);
    try {
      await waitUntil(client, { ...context, timeoutMs: seconds * 1000 }, async (read) => isDone(await read()));
    } catch (error) {
      if (!(error instanceof WaitTimeout)) throw error;
    }
    this.secondsLeft -= (context.now().getTime() - begun) / 1000;
  }
}
