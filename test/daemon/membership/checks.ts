/** Black-box checks of the engines' guarantees, based on the events that they delivered. */
import type { GroupMember } from '../../../lib/clients/membership/membership.js';
import type { Chapter, Run, Story } from './story.js';

/** The time allowed for all nodes to merge after the last fault, in milliseconds. */
const WAIT_TIMEOUT_MS = 10_000;

/**
 * Run a simulation.
 * @returns the violations
 */
export function judge(story: Story, minutes: number): string[] {
  story.tell(minutes);
  const isWhole = story.settle(WAIT_TIMEOUT_MS);
  const isSteady = !isWhole || story.isSteady();
  const wrong = findViolations(story.runs);
  if (!isWhole) wrong.push('not all come together');
  if (!isSteady) wrong.push('a ring does not hold, or messages are late, when a packet is lost now and then');
  return wrong;
}

/** The violations in the delivered events. */
function findViolations(runs: readonly Run[]): string[] {
  return [...runs.flatMap(checkOwn), ...runs.flatMap(checkChanges), ...checkViews(runs), ...checkQuorum(runs)];
}

/** A node gets its own messages in the order of sending, and every message once. */
function checkOwn({ node, chapters, sent, host }: Run): string[] {
  const found: string[] = [];
  const messages = chapters.flatMap(({ lines }) => lines.map((line) => line.split(' ', 1)[0] as string));
  const own = new Set(sent);
  const back = messages.filter((text) => own.has(text));
  if (back.some((text, index) => text !== sent[index])) found.push(`node ${node} got its own messages out of order`);
  if (!host.hasCrashed && back.length < sent.length)
    found.push(`node ${node} lost ${sent.length - back.length} messages`);
  if (new Set(messages).size !== messages.length) found.push(`node ${node} got a message twice`);
  return found;
}

/** The processes that have left and joined lead from one list of members to the next. */
function checkChanges({ node, changes }: Run): string[] {
  const names = (members: readonly GroupMember[] = []) => members.map((member) => `${member.node}:${member.pid}`);
  const isExplained = changes.slice(1).every(({ members, joined, left }, at) => {
    const staying = names(changes[at]?.members).filter((name) => !names(left).includes(name));
    return [...staying, ...names(joined)].sort().join() === names(members).sort().join();
  });
  return isExplained ? [] : [`node ${node} got a change of members that its joins and leaves do not explain`];
}

interface Place {
  readonly run: Run;
  readonly chapter: Chapter;
  readonly next: Chapter | undefined;
}

const nameOf = ({ quorum: { partition, quorate } }: Chapter): string =>
  `${partition.sequence}:${partition.members}${quorate ? ' quorate' : ''}`;

const overlap = (a: Chapter, b: Chapter): boolean => a.begin < b.end && b.begin < a.end;

/** Members of a view share one order. Those that move to the next view together have delivered the same messages. */
function checkViews(runs: readonly Run[]): string[] {
  const places = new Map<string, Place[]>();
  for (const run of runs) {
    for (const [index, chapter] of run.chapters.entries()) {
      const { sequence, members } = chapter.quorum.partition;
      const key = `${sequence}:${members}`;
      places.set(key, [...(places.get(key) ?? []), { run, chapter, next: run.chapters[index + 1] }]);
    }
  }
  const found: string[] = [];
  for (const visits of places.values()) {
    for (const [at, one] of visits.entries()) {
      // A view's name can be reused after all nodes have restarted.
      const others = visits.slice(at + 1).filter(({ chapter }) => overlap(one.chapter, chapter));
      for (const other of others) if (other.run !== one.run) found.push(...checkPair(one, other));
    }
  }
  return found;
}

function checkPair(one: Place, other: Place): string[] {
  const a = one.chapter;
  const b = other.chapter;
  const who = `nodes ${one.run.node} and ${other.run.node} in view ${nameOf(a)}`;
  const found: string[] = [];
  const places = new Map(b.lines.map((text, index) => [text, index]));
  const common = a.lines.map((text) => places.get(text)).filter((index) => index !== undefined);
  if (common.some((index, at) => at > 0 && index < (common[at - 1] as number))) found.push(`${who}: different order`);
  const isFirst = a.quorum.partition.sequence !== one.next?.quorum.partition.sequence;
  if (!one.next || !other.next || nameOf(one.next) !== nameOf(other.next) || !isFirst) return found;
  // They were partitioned in between, and reported it.
  if (!one.next.companions.has(other.run.node) && !other.next.companions.has(one.run.node)) return found;
  const at = a.lines.findIndex((line, index) => line !== b.lines[index]);
  if (at >= 0 || a.lines.length < b.lines.length)
    found.push(`${who} were told different things before ${nameOf(one.next)}: '${a.lines[at]}' and '${b.lines[at]}'`);
  return found;
}

/**
 * Two disjoint partitions are never quorate at the same time. A partition ends when one of its members installs the
 * next one; members that have not noticed yet can no longer act in it.
 */
function checkQuorum(runs: readonly Run[]): string[] {
  const left = new Map<string, number[]>();
  const partitionOf = ({ quorum: { partition } }: Chapter) => `${partition.sequence}:${partition.members}`;
  for (const chapter of runs.flatMap(({ chapters }) => chapters.slice(0, -1)))
    left.set(partitionOf(chapter), [...(left.get(partitionOf(chapter)) ?? []), chapter.end]);
  const quorate = runs
    .flatMap(({ chapters }) => chapters.filter(({ quorum }) => quorum.quorate))
    .map((chapter) => {
      // A view's name can be reused after all nodes have restarted.
      const ends = (left.get(partitionOf(chapter)) ?? []).filter((end) => end > chapter.begin);
      return { ...chapter, end: Math.min(chapter.end, ...ends) };
    });
  quorate.sort((a, b) => a.begin - b.begin);
  const found: string[] = [];
  for (const [at, one] of quorate.entries()) {
    for (let next = at + 1; next < quorate.length; next++) {
      const other = quorate[next] as Chapter;
      if (other.begin >= one.end) break;
      const isDisjoint = !one.quorum.partition.members.some((node) => other.quorum.partition.members.includes(node));
      if (isDisjoint) found.push(`${nameOf(one)} and ${nameOf(other)} have quorum at the same time`);
    }
  }
  return [...new Set(found)];
}
