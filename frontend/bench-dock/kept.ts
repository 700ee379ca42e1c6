/** What the dock shows. */
export type Face = 'time' | 'both' | 'console';
/** What a phone shows, where there is room for one pane. */
export type Pane = 'text' | 'map' | 'inspector' | 'console' | 'time';

/** What this browser remembers of the dock. */
export interface Kept {
  /** What the user has selected; without it, an empty timeline is hidden. */
  face?: Face;
  /** Pixels that somebody has set; without them the height follows the window. */
  height?: number;
  /** Of its width, what the timeline gets beside the console. */
  share: number;
}

const KEY = 'faultline.dock';
export const FRESH: Kept = { share: 0.32 };

/** Storage may be closed, or hold what another version wrote. */
export function recall(): Kept {
  try {
    const found = JSON.parse(localStorage.getItem(KEY) ?? '{}') as Partial<Kept>;
    return {
      ...(found.face === 'time' || found.face === 'both' || found.face === 'console' ? { face: found.face } : {}),
      share: typeof found.share === 'number' ? Math.min(0.8, Math.max(0.2, found.share)) : FRESH.share,
      ...(typeof found.height === 'number' && found.height > 0 ? { height: found.height } : {}),
    };
  } catch {
    return FRESH;
  }
}

export function keep(kept: Kept): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(kept));
  } catch {
    // Then it lasts as long as the page.
  }
}
