-- Tests the instruction text for each bearing and turn angle.
select plan(9);

select is(core.step_instruction(0, null, 'A'), 'Head north on A', 'the first step names the compass direction');
select is(core.step_instruction(350, null, 'A'), 'Head north on A', 'a bearing of 350 degrees is north');
select is(core.step_instruction(225, null, 'A'), 'Head south-west on A', 'a bearing of 225 degrees is south-west');
select is(core.step_instruction(90, 10, 'A'), 'Continue onto A', 'a turn of 10 degrees is "continue"');
select is(core.step_instruction(90, -45, 'A'), 'Bear left onto A', 'a turn of -45 degrees is "bear left"');
select is(core.step_instruction(90, 90, 'A'), 'Turn right onto A', 'a turn of 90 degrees is "turn right"');
select is(core.step_instruction(90, -91, 'A'), 'Turn left onto A', 'a turn of -91 degrees is "turn left"');
select is(core.step_instruction(90, -179, 'A'), 'Turn sharply left onto A', 'a turn of -179 degrees is "turn sharply left"');
select is(core.step_instruction(null, null, 'A'), 'Stay on A', 'a step without a bearing is "stay on"');
