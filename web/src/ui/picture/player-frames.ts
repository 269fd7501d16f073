// Redraws one part of a lab for each frame of a playing run, so that the rest of the page is not rendered again.
import { AsyncDirective, directive } from 'lit/async-directive.js';
import type { Player } from './player.ts';

class PlayerFrames extends AsyncDirective {
  render(player: Player, draw: () => unknown): unknown {
    player.drawFrame = () => {
      if (this.isConnected) this.setValue(draw());
      return this.isConnected;
    };
    return draw();
  }
}

export const playerFrames = directive(PlayerFrames);
