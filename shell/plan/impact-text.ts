import { foldedImpactText, type Impact, impactText } from '../../lib/editing/impact.js';
import type { Session } from '../session.js';

/** A terminal gets one line for a whole group or clone. A pipe gets one line for each action. */
export const impactTextFor = ({ audience }: Session, impact: Impact, isShadow = false): string =>
  (audience.isOnTerminal ? foldedImpactText : impactText)(impact, isShadow);
