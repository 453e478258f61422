// @ts-check
// The sound and vibration of a warning.

import { mayMakeSound } from "../sos/silence.js";

/** @type {AudioContext | undefined} */
let audio;

/** Open the audio device after a tap or key press, because browsers block sound until the person has interacted with the page. */
export function prepareSound() {
  for (const type of ["click", "keydown"]) {
    addEventListener(type, () => {
      // Wait 300 ms, because opening the device can be slow and must not delay a tap on SOS.
      setTimeout(() => {
        audio ??= new AudioContext();
        audio.resume().catch(() => null);
      }, 300);
    });
  }
}

/** Ring and vibrate, unless the walker has a silent alert. */
export async function ring() {
  if (!(await mayMakeSound())) {
    return;
  }
  navigator.vibrate?.([400, 200, 400, 200, 400]);
  if (audio?.state !== "running") {
    return;
  }
  for (const delay of [0, 0.35, 0.7]) {
    const tone = new OscillatorNode(audio, { frequency: 880 });
    tone.connect(new GainNode(audio, { gain: 0.4 })).connect(audio.destination);
    tone.start(audio.currentTime + delay);
    tone.stop(audio.currentTime + delay + 0.2);
  }
}
