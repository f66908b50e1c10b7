import assert from 'node:assert/strict';
import type { Request } from '../../../../cib/operations/request.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import type { Features } from '../features.js';
import type { LongAction, Selection } from '../long-actions.js';
import type { Machine } from '../machine.js';
import { move } from '../operator.js';
import type { Run } from '../run.js';
import type { Site } from '../site.js';
import { LAB_TIMINGS } from '../timings.js';

export const LONG_TIMINGS = { ...LAB_TIMINGS, longAction: 180_000 };

export interface Scenario {
  readonly features?: Partial<Features>;
  /** The scenario shows a known limit, and must end with this violation. */
  readonly violation?: RegExp;
  /** The limit as which a random run would report that violation. */
  readonly limit?: string;
  play(run: Run): Promise<void>;
}

/** Act once, right after a line is logged. */
export function after(site: Site, line: RegExp, act: () => void): void {
  const { onLogged } = site;
  site.onLogged = (text) => {
    onLogged(text);
    if (!line.test(text)) return;
    site.onLogged = onLogged;
    site.timeline.after(0, act);
  };
}

/** @returns what is logged meanwhile */
export async function logOf(run: Run, duration: number): Promise<string> {
  const before = run.site.log.length;
  await run.pass(duration);
  return run.site.log.slice(before).join('\n');
}

export const nodeOf = (site: Site, name: string | undefined): Member =>
  site.nodelist.find((node) => node.name === name) as Member;
export const connectionHost = (site: Site): Member => nodeOf(site, site.remote.host);

/** The DC and the two other nodes. */
export function rolesOf(site: Site): [Member, Member, Member] {
  const { node: dc } = site.dc as Machine;
  return [dc, ...site.nodelist.filter((node) => node !== dc)] as [Member, Member, Member];
}

/** Changes the CIB, and waits until the cluster has reacted. */
export async function apply(run: Run, request: Request): Promise<void> {
  void run.site.change(run.site.dc, request);
  await run.pass(2000);
  await run.until('the DC is idle', () => run.site.isIdle);
}

/** Returns when the action has begun. It needs `LONG_TIMINGS`. */
export async function beginLongAction(
  run: Run,
  selection: Selection,
  cause: () => void,
  onBegin?: (action: LongAction) => void,
): Promise<LongAction> {
  const { longActions } = run.site;
  longActions.prolong(selection, onBegin);
  cause();
  await run.pass(60_000, () => !longActions.areOver);
  assert(!longActions.areOver, 'the long action has not begun');
  return longActions.begun.at(-1) as LongAction;
}

export async function place(run: Run, resource: string, node: Member): Promise<void> {
  const { site } = run;
  void site.change(site.dc, move(resource, node));
  await run.pass(2000);
  await run.until(`${resource} has moved`, () => run.oracle.isAsConfigured && site.reality.of(node.name).has(resource));
}

/** The next such action takes most of its timeout. */
export function slowDown(site: Site, resource: string, task: string): void {
  const { fault } = site;
  site.fault = (_, { resource: id, action }) => {
    if (id !== resource || action !== task) return false;
    site.fault = fault;
    return 'is slow';
  };
}

export async function untilPerforming(run: Run, node: string, resource: string, task: string): Promise<void> {
  await run.until(`${task} of ${resource} runs`, () => run.site.reality.performing.get(`${node} ${resource}`) === task);
}

/** The fencer exits, and its successor hangs before it joins the group. */
export async function keepFencerDown(run: Run, node: Member): Promise<void> {
  run.faults.kill(node, 'fencer', 0);
  await run.pass(10);
  run.site.machines.get(node.id)?.processes.get('fencer')?.freeze();
}
