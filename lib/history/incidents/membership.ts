import { type Fact, type FactOf, fencingsIn, ofKind } from './evidence.js';

type Loss = FactOf<'lost'>;

/** Both sides of a partition report it within this time. */
export const MUTUAL_LOSS_MS = 30_000;
/** A node reports the loss of quorum within this time of the loss of its peers. */
export const SAME_MEMBERSHIP_MS = 1000;

/**
 * The facts as the surviving partition saw them. Each side of a partition reports the other as lost, and the losing
 * side keeps scheduling. Only its stops and demotions are kept: they show that its services went down.
 */
export function survivorsView(facts: readonly Fact[]): Fact[] {
  const times = lossTimes(facts);
  const retimed = facts.flatMap((fact): Fact[] => {
    const at = fact.kind === 'lost' ? times.get(fact as Loss) : fact.at;
    if (at === undefined) return [];
    return at === fact.at ? [fact] : [{ ...fact, at }];
  });
  const members = new Members();
  return retimed.sort((a, b) => a.at - b.at).flatMap((fact) => members.apply(fact) ?? []);
}

const endsService = (fact: Fact): boolean => fact.kind === 'action' && ['stop', 'demote'].includes(fact.action);

class Members {
  private readonly states = new Map<string, 'starting' | 'member' | 'stopping' | 'left' | 'lost'>();

  /** @returns the fact, unless it changes nothing or is a lost node's view */
  apply(fact: Fact): Fact | undefined {
    const { states } = this;
    if (fact.kind === 'started') states.set(fact.node, 'starting');
    if (states.get(fact.node) === 'lost') return endsService(fact) ? { ...fact, isIsolated: true } : undefined;
    if (fact.kind === 'stopping') states.set(fact.node, 'stopping');
    if (fact.kind !== 'member' && fact.kind !== 'lost' && fact.kind !== 'left') return fact;
    const before = states.get(fact.target);
    // Pacemaker also logs a clean shutdown as a loss.
    const kind = fact.kind === 'lost' && (before === 'stopping' || before === 'left') ? 'left' : fact.kind;
    // A joining node logs every member, including members that joined before the logs begin.
    const wasAlreadyMember =
      kind === 'member' && (before === 'stopping' || (before === undefined && states.has(fact.node)));
    if (before === kind || wasAlreadyMember) return undefined;
    states.set(fact.target, kind);
    return { ...fact, kind };
  }
}

/** The node losses that the surviving partition logged, each with the time at which either side first detected it. */
function lossTimes(facts: readonly Fact[]): Map<Loss, number> {
  const losses = ofKind(facts, 'lost');
  const quorum = ofKind(facts, 'quorum');
  const fenced = fencingsIn(facts);
  const isQuorate = ({ node, at }: Loss): boolean =>
    !quorum.some((fact) => fact.node === node && !fact.quorate && Math.abs(fact.at - at) <= SAME_MEMBERSHIP_MS);
  const survives = (own: Loss, other: Loss): boolean => {
    if (!isQuorate(own) || !isQuorate(other)) return isQuorate(own);
    const since = Math.min(own.at, other.at);
    const first = fenced.find(({ target, at }) => at >= since && (target === own.node || target === other.node));
    return first?.target === other.node;
  };
  const rejoins = ofKind(facts, 'member');
  const isMutual = (own: Loss, other: Loss): boolean => {
    const [first, second] = own.at < other.at ? [own, other] : [other, own];
    if (other.node !== own.target || other.target !== own.node || second.at - first.at > MUTUAL_LOSS_MS) return false;
    return !rejoins.some(({ node, target, at }) => {
      return node === first.node && target === first.target && at > first.at && at < second.at;
    });
  };
  const times = new Map<Loss, number>();
  for (const loss of losses) {
    const other = losses.find((each) => isMutual(loss, each));
    if (!other || survives(loss, other)) times.set(loss, Math.min(loss.at, other?.at ?? loss.at));
  }
  return times;
}
