-- Edits the files of the current directory as a user would. It prints a line for each step that succeeds.
local function await(what, condition)
  assert(vim.wait(30000, condition, 10), what .. ': timed out; ' .. vim.inspect(vim.diagnostic.get()))
  io.stdout:write(what, '\n')
end

local function messages()
  return vim.tbl_map(function(found)
    return ('%d:%d: %s'):format(found.lnum + 1, found.col + 1, found.message)
  end, vim.diagnostic.get(0))
end

local function type_keys(keys)
  vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes(keys, true, false, true), 'tx', false)
end

local function line(number)
  return vim.fn.getline(number)
end

local function edit()
  vim.cmd('edit resources.crm')
  await('the server attaches', function()
    return #(vim.lsp.get_clients or vim.lsp.get_active_clients)() == 1
  end)

  type_keys('2GA stat=/x<Esc>')
  await('an error appears', function()
    -- The column counts bytes, and the line has a character outside the Basic Multilingual Plane.
    local place = '2:' .. line(2):find('stat=') .. ': '
    return vim.deep_equal(messages(), { place .. 'web: parameter "stat" is not known (did you mean state?)' })
  end)
  type_keys('u')
  await('it goes away', function()
    return #messages() == 0
  end)

  -- The answer arrives while the editor stays in insert mode.
  local timer = vim.loop.new_timer()
  local deadline = vim.loop.now() + 30000
  timer:start(10, 10, vim.schedule_wrap(function()
    if timer:is_active() and (line(2):find('state=$') or vim.loop.now() > deadline) then
      timer:stop()
      vim.api.nvim_input('/x<Esc>')
    end
  end))
  vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes('2GA sta<C-x><C-o>', true, false, true), 'tx!', false)
  await('a parameter is completed', function()
    return line(2):find(' state=/x$') ~= nil
  end)

  type_keys('2G0w')
  vim.lsp.buf.rename('shop')
  await('a resource is renamed', function()
    return line(2):find('^primitive shop ') ~= nil
  end)
  vim.cmd('wall')
end

local ok, problem = pcall(edit)
if not ok then
  io.stderr:write(problem, '\n')
end
vim.cmd(ok and 'qall!' or 'cquit')
