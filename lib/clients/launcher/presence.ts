/**
 * A process group without messages. Every launcher joins it, so fencers, which join it too, see whether a node's
 * cluster daemons are running even while its fencer is down.
 */
export const PRESENCE_GROUP = 'metronome-presence';
