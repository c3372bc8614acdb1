# 搜索词表 The search's vocabulary: troubles and needs of community life, and the words that people use for them.
# The entries were written and labelled by a language model. No resident has checked them.
# Each list has spaces between its entries, and a hyphen joins the words of an English phrase.
#   zh, en: what people say who mean this subject. No pinyin, plurals or tenses are needed.
#   hints: words in either language that only suggest it. They count half.
#   pairs: two lists with + between them. A word of each, anywhere in the search, means the subject.
#   offered_as: words in the names of items that serve it, the best first. An item serves a subject if its name,
#     line, found_by or first answers contain one of them. An item can also say so itself: subjects: [plumbing].
# If no item serves a subject, the search says that the station lacks it. So offered_as names only what really serves it,
# and a word that merely comes close is a hint of another subject. A station can add subjects in a file in its own folder.
vocabulary:
  # Personal care
  - id: haircut
    offered_as: 理发 剪发 美发
    zh: 理发 剪发 头发 剪头 理头 剃头 推头 剃光头 平头 刘海 染发 烫发 烫头 白头发 洗剪吹 刮胡子 胡子 刮脸 修面 义剪 发型 美发 理发师 理发店 理个发 剪个头 剃个头 推个头 头发长 修头发 板寸 焗油 剪短 剪个发 头发乱 光头 寸头 烫个头 染头 剃胡子 剃须 剃个胡子 剃脑袋 胎毛 头发太长 头发该剪 理理发 剪剪头 推一推 推子 剃刀 鬓角 铰头发 绞头发 收拾头发
    en: haircut hair barber hairdresser trim shave beard fringe bangs salon hair-cut hairstyle buzz-cut perm clippers hair-long shaggy
    hints: 剪
    pairs:
      - 头发 胡子 hair beard + 长 剪 理 刮 乱 long cut
  - id: haircut-at-home
    offered_as: 理发上门 上门理发 上门服务
    zh: 上门理发 上门剪头 上门剪发 到家理发 来家理发 在家理发 来家剪头 到家剪头 在家剪 在家理 在家剃 上门剪 来家剪
    en: haircut-home barber-home barber-come
    pairs:
      - 头发 理发 剪头 剃头 hair haircut barber + 上门 到家 来家 家里 卧床 出不了门 下不了楼 home housebound
  - id: nails
    offered_as: 修甲 修脚 指甲
    zh: 指甲 趾甲 脚趾甲 脚指甲 剪指甲 修脚 灰指甲 甲沟炎 鸡眼 老茧 脚垫 嵌甲 足疗 趾甲厚 剪不动 脚气 手指甲 脚茧 脚底板 修指甲 指甲刀 长到肉里 指甲长 指甲厚 脚趾头 脚趾 剪脚 铰指甲 修修脚 茧子 死皮
    en: nail toenail fingernail pedicure manicure callus podiatrist chiropodist ingrown corns toe clip-nails foot-care
    hints: 脚 feet
    pairs:
      - 指甲 趾甲 nails + 剪 长 厚 够不着 cut trim long
  - id: bathing
    offered_as: 洗澡 助浴 浴室 居家养老
    zh: 洗澡 洗不了澡 冲澡 擦澡 搓澡 擦身 擦身子 洗头 助浴 沐浴 冲凉 泡脚 洗浴 洗个澡 洗不动 洗身子 擦背 搓背 洗头发 自己洗不了 洗洗澡 抹澡 擦擦身 没洗澡 身上脏 身上臭 搓搓背
    en: bath bathe shower wash-myself wash-hair bathing showering bathtub sponge-bath
    hints: wash
    pairs:
      - 帮 没人 不方便 困难 不了 help + 洗澡 澡 wash
      - 洗澡 洗头 冲凉 shower bath bathe + 不了 不能 不敢 没法 自己 一个人 cannot cant unable alone herself himself
  - id: nursing-care
    offered_as: 护理 护工 照护 要人照顾 居家养老
    zh: 护理 护工 卧床 瘫痪 瘫了 偏瘫 半身不遂 瘫在床上 躺在床上 起不来床 下不了床 褥疮 压疮 翻身 换药 导尿 尿管 胃管 鼻饲 失禁 纸尿裤 不能自理 自理 失能 出院 术后 手术后 伺候 陪护 喂饭 看护 没人照顾 照顾老人 保姆 照料 中风 脑梗 康复 尿袋 拆线 换纱布 吸痰 擦洗 大小便失禁 半瘫 长期卧床 请护工 找护工 护士 卧病 瘫在家 植物人 帕金森 脑血栓 脑溢血 喂药 拍背 照护 住家阿姨 护理床 临终 喘息服务 瘫痪在床 生活不能自理 屎尿 端屎端尿 擦屎 换尿管 插管 造口 伤口换药 刚出院 动不了了 要人伺候 请个人照顾 躺床上
    en: nurse nursing bedridden bedsore carer caregiver paralysed stroke wound dressing catheter incontinence discharged after-surgery rehab home-care bed-bound bedbound parkinson respite palliative paralyzed adult-diaper stuck-bed feeding-tube turn-bed
    hints: 照顾 care
    pairs:
      - 老人 老伴 我妈 我爸 母亲 父亲 奶奶 爷爷 婆婆 病人 mother father mum mom dad husband wife elderly + 照顾 照料 伺候 床上 care look-after
  - id: dementia
    offered_as: 认知 失智 护理 看窗帘 要人照顾 养老院 坐诊
    zh: 痴呆 老年痴呆 失智 阿尔茨海默 糊涂 记性 健忘 忘事 不认人 认知症 记不住 记不得 认不得人 老忘 脑子不清 脑萎缩 犯迷糊
    en: dementia alzheimer forgetful memory confused forgets senile
  - id: care-home
    offered_as: 养老院 敬老院 日间照料 床位 居家养老
    zh: 养老院 敬老院 福利院 老年公寓 护理院 养老机构 养老床位 床位 托老 日托 日间照料 颐养院 送养老 住养老院 老人院 养老中心 安养院 养护院 疗养院 托老所 送去养老 去哪养老 居家养老 养老服务 社区养老 养老驿站 日照中心 助老
    en: care-home nursing-home retirement-home old-peoples-home assisted-living old-age-home elderly-home residential-care senior-home rest-home
    hints: 养老
  - id: company
    offered_as: 陪您聊天 陪聊 陪伴 聊聊 定期看望 常来看看 有人惦记 联系我
    zh: 孤单 孤独 寂寞 无聊 闷得慌 太闷 没人说话 没人陪 没人聊 说说话 说话的人 聊天 聊聊天 唠嗑 唠唠 拉家常 摆龙门阵 解闷 陪陪 陪我 作伴 做伴 冷清 读报 念报 陪老人 老伴走了 老伴去世 没意思 没伴 没人理我 说会话 聊会 闲得慌 闷 心里空 念念报 读读报 解解闷 陪下棋 找个伴 老来伴 没有伴 拉呱 扯闲篇 闲聊 谈心 聊天的人 孤零零 没人来看 一个人太闷 丧偶 憋得慌 说个话 聊个天 唠会嗑 唠家常 说句话 没个伴 没人搭理 没人唠 陪着说 陪我坐 太冷清 空落落 闷得很 闷死 憋闷得慌 侃大山 嘎讪胡 陪我散步 陪遛弯 孤苦 跟我下棋 跟我下下棋 陪我下棋
    en: lonely loneliness company companion chat bored nobody-talk no-one-talk befriend isolated widow visitor friend sit-father sit-mother conversation lonesome natter someone-talk want-talk feel-alone no-friends
    hints: 陪 说话 talk
    pairs:
      - 陪 找人 没人 有人 想找 someone nobody + 说话 聊 唠 下棋 talk
      - 老人 我妈 我爸 老伴 mother father mum mom dad + 闷 孤单 说话 聊 lonely talk
      - 一个人 整天 在家 成天 + 闷 无聊 没意思 冷清 发呆 bored lonely
      - 跟我 陪我 和我 + 下棋 下下棋 说话 聊 坐坐 散步
  - id: living-alone
    offered_as: 一个人住 定期看望 常来看看 看窗帘 独居 报平安 居家养老 联系我
    zh: 独居 空巢 孤寡 一个人住 一个人在家 独自在家 自己住 独自住 一个人过 一个人生活 不放心 放心不下 子女不在 儿女不在 不在身边 子女在外地 儿女在外地 没人照应 照应 探望 探访 看望 看看老人 看看我妈 看看我爸 定期上门 报平安 平安电话 出事没人知道 联系不上 不接电话 敲门没人 几天没见 没出门 留守老人 每天打电话 在国外 窗帘没拉 没拉窗帘 没动静 没见着 好几天没见 惦记 有人看看 常来 独自一人 无儿无女 鳏寡 失独 隔三差五 照看一眼 自己过 自个住 自个儿住 独住 单独住 老两口 身边没人 家里就我 就我一个 没人知道 没人发现 死在家里 每天看看 瞧一眼 照看老人 打不通电话 电话打不通
    en: live-alone lives-alone living-alone welfare-check daily-call not-answering home-alone widowed check-on check-in-on keep-eye lives-himself lives-herself live-myself lives-own lives-by-himself look-in-on
    hints: 儿女 子女 不在家 窗帘 一个人 老人 老母亲 老父亲 alone elderly mother father mum mom dad
    pairs:
      - 老人 我妈 我爸 母亲 父亲 爸妈 父母 奶奶 爷爷 老太太 大爷 mother father mum mom dad parents grandma grandpa elderly + 一个人 独自 担心 没人 看看 看一眼 外地 出差 alone worried check visit
      - lives living + alone himself herself myself own
  - id: housebound
    offered_as: 医生上门 上门服务 来我家 代办 扶您下楼 联系我
    zh: 下不了楼 出不了门 行动不便 腿脚不便 腿脚不好 腿脚不方便 腿脚不利索 走不动 不方便出门 不能出门 动不了 腿不好
    en: housebound homebound cannot-leave cant-leave cant-go-out mobility
    hints: 到家 来家里 上门
  - id: home-safety
    offered_as: 适老化 居家安全 家里更安全 安不安全 扶手 防滑
    zh: 适老化 扶手 防滑 地滑 太滑 打滑 滑倒 怕摔 怕滑 防摔 防跌倒 容易摔 老摔 怕跌倒 卫生间滑 厕所滑 浴室滑 起夜 夜灯 门槛 抓手 把手 坐便椅 洗澡椅 蹲不下 无障碍改造 居家安全 防滑垫 马桶扶手 安扶手 装扶手 滑一跤 摔跤 坐浴椅 床边护栏 紧急呼叫器 一键呼叫 怕滑倒 怕摔倒 怕摔跤 老绊 蹲不下去 站不起来 起身费劲 起身困难 没处扶 没地方扶 扶的地方 防滑砖 坐着洗澡 浴室扶手
    en: grab-bar handrail slippery slip-bathroom non-slip fall-prevention afraid-falling home-safety night-light adaptation grab-rail shower-seat trip-hazard keeps-falling slips grab-handle
    hints: 滑 摔 rail falling
    pairs:
      - 卫生间 厕所 浴室 洗澡 马桶 家里 床边 bathroom shower toilet bath + 滑 摔 扶 跌 slip fall rail bar
      - 装 安 加 install fit + 扶手 把手 抓手 rail handle
      - 蹲 起身 站起 + 费劲 不起来 困难 没劲
  - id: cleaning
    offered_as: 家政 保洁 打扫家务
    zh: 打扫 保洁 家政 钟点工 小时工 做家务 家务 擦玻璃 擦窗户 拖地 扫地 大扫除 搞卫生 做卫生 收拾屋子 收拾房间 洗衣服 洗被子 洗窗帘 清洗油烟机 家里脏 屋里乱 擦窗 清洁 洗床单 除尘 收拾家 家里太乱 洗衣 拖拖地 扫扫地 擦擦玻璃 收拾收拾 归置 刷碗 洗碗 脏衣服 拆洗 做清洁 请阿姨 找阿姨 屋里脏 擦不动 扫不动 拖不动地 收拾不动 干不动家务
    en: cleaner cleaning housework housekeeping maid chores laundry tidy clean-house clean-flat clean-apartment vacuum mop housekeeper dusting wash-dishes
    hints: clean 干洗
    pairs:
      - 屋里 家里 屋子 房间 + 脏 乱 灰
  - id: meals
    offered_as: 助餐 食堂 吃饭 送饭 代买
    zh: 吃饭 食堂 饿 肚子饿 午饭 晚饭 早饭 早餐 午餐 晚餐 盒饭 快餐 饭馆 饭店 餐馆 小吃 便宜的饭 老年餐 助餐 送饭 做不了饭 没人做饭 吃的 饭堂 餐厅 伙食 填肚子 吃点啥 吃顿饭 饭点 夜饭 面馆 包子铺 订餐 长者餐 吃口 想吃 没吃饭 饿了 饿死 好饿 饿得慌 吃点东西 吃午饭 大锅饭 老年食堂 社区食堂 不想做饭 做不动饭 便宜饭 管饭 垫垫肚子 吃啥 老年饭桌 老人吃饭 老年人吃饭 长者食堂 长者饭堂 幸福食堂 饭卡 送餐上门 老人送餐 给老人送饭
    en: eat hungry lunch dinner breakfast canteen restaurant meal cheap-food meals-wheels cafeteria diner snack starving supper somewhere-eat cheap-lunch
    hints: 饭 food

  # Health
  - id: blood-pressure
    offered_as: 量血压 血压 体检
    zh: 血压 量血压 测血压 高血压 低血压 血压计 高压 低压 血糖 测血糖 糖尿病 扎手指 三高 血脂 心率 脉搏 头晕 头昏 发晕 眩晕 血压高 血压低 血糖高 血糖仪 空腹血糖 尿酸 血氧 心跳 晕乎 天旋地转 量量血压 测个糖 测糖 验血糖 查血糖 糖高 压高 头发晕 晕乎乎 脑袋晕 脑袋发昏 昏沉沉 头重脚轻
    en: blood-pressure bp hypertension blood-sugar glucose diabetes diabetic pulse dizzy cholesterol lightheaded glucometer sugar-level check-pressure
    hints: 晕
    pairs:
      - 血压 血糖 + 量 测 查 高 低 不稳
  - id: check-up
    offered_as: 体检 义诊 量血压
    zh: 体检 查体 检查身体 身体检查 查身体 健康检查 免费检查 义诊 筛查 验血 化验 心电图 量体重 称体重 抽血 查血 老年体检 两癌 拍片 胸片 量身高 身高 体重 体重秤 查一查身体 查查身体 老人体检 老年人体检 免费体检
    en: checkup check-up health-check screening physical medical-exam blood-test x-ray bloodwork weigh height
    hints: 检查 健康 health
  - id: illness
    offered_as: 坐诊 看医生 医生上门 问诊 陪您看病 卫生站
    zh: 看病 生病 病了 医生 大夫 门诊 诊所 卫生站 不舒服 难受 感冒 发烧 发热 咳嗽 嗓子疼 喉咙痛 流鼻涕 头疼 头痛 肚子疼 肚子痛 胃疼 胃痛 拉肚子 腹泻 便秘 恶心 呕吐 过敏 皮疹 发痒 牙疼 牙痛 心慌 乏力 没力气 哮喘 流感 上火 慢性病 全科 着凉 受凉 鼻塞 打喷嚏 嗓子 胃 肠胃 胀气 发炎 浮肿 肿 不得劲 瞧病 问诊 坐诊 开方 看大夫 身体不好 低烧 高烧 发高烧 牙 没胃口 吃不下 胃口 闹肚子 浑身疼 浑身没劲 咳 血脂高 皮肤 头晕脑胀 拉稀 肚子胀 反胃 反酸 烧心 痛风 湿疹 荨麻疹 长疙瘩 起疹子 痔疮 耳鸣 鼻炎 咽炎 肺炎 支气管 气短 打摆子 发冷 出虚汗 尿频 喉咙 咽喉 牙龈 口腔溃疡 社区医院 卫生院 卫生所 医务室 看诊 瞧瞧病 闹病 不大舒服 不太舒服 身上不得劲 脑袋疼 烧得厉害 老咳嗽 咳得厉害 有痰 心口闷 身上痒 腿肿 脚肿 找大夫 找医生 小毛病 老毛病 头疼脑热
    en: doctor gp physician clinic sick ill unwell fever cough flu sore-throat headache stomach stomachache diarrhoea diarrhea rash allergy toothache nausea caught-cold symptom infection vomiting sneezing migraine eczema gout asthma itchy constipation runny-nose chills not-feeling-well feel-sick poorly tummy earache
    hints: 疼 痛 病 pain hurts ache medical 疫苗 打针 输液 vaccine dentist
  - id: aches
    offered_as: 中医 理疗 坐诊 骨密度
    zh: 腰疼 腰痛 腰酸 腿疼 腿痛 膝盖 关节 关节炎 风湿 颈椎 肩膀疼 肩周炎 脖子疼 背疼 腰椎 手麻 脚麻 中医 针灸 推拿 按摩 拔罐 艾灸 理疗 把脉 号脉 中药 调理 腿酸 酸痛 酸疼 腰 肩膀 脖子 腿麻 落枕 老寒腿 刮痧 火罐 腰间盘 腰椎间盘 扎针 贴膏药 腰不好 闪了腰 腰扭 胳膊疼 脚疼 脚后跟 坐骨神经 骨刺 五十肩 颈肩 正骨 敷药 三伏贴 体质 胳膊抬不起 腰酸背痛 腰酸背疼 腰直不起 直不起腰 脖子僵 肩膀酸 后背疼 手腕疼 胯骨 捏捏 按按 揉揉 扎针灸 老中医 开中药 汤药 摸脉
    en: back-pain backache knee joint arthritis massage acupuncture physio chinese-medicine tcm herbal sore stiff legs sciatica rheumatism cupping shoulder neck hip back-hurts bad-back lower-back moxibustion
  - id: bones
    offered_as: 骨密度 体检
    zh: 骨密度 骨质疏松 缺钙 骨头 抽筋
    en: bone osteoporosis calcium
  - id: hearing
    offered_as: 听力 大集
    zh: 听力 测听力 查耳朵 查口腔 耳背 耳朵背 耳朵不好 耳朵不灵 耳朵聋 听不清 耳朵
    en: hearing-test hearing-check hard-hearing hearing ear
    pairs:
      - 耳朵 听力 + 查 测 背 聋 不好使 听不见
  - id: eyes
    offered_as: 查眼底 视力 坐诊 老花镜
    zh: 眼睛 眼底 视力 眼花 白内障 青光眼 看东西模糊 查眼 老花 近视 眼科 眼干 流眼泪 飞蚊 眼病 重影 眼睛花 眼神不好 看不清东西 眼睛模糊 眼睛看不清 眼睛干 眼睛疼 眼发花 查视力
    en: eye eyesight vision cataract blurry glaucoma eye-test eye-check
    hints: 看不清 配眼镜 验光 optician 眼镜 老花镜 glasses
  - id: vaccination
    offered_as: 疫苗 接种
    zh: 疫苗 打疫苗 预防针 接种 流感针 防疫针 狂犬 肺炎针 带状疱疹 打预防针 流感疫苗 肺炎疫苗 新冠疫苗 乙肝疫苗 加强针 破伤风 接种证 疫苗本 hpv 打针时间 儿保
    en: vaccine vaccination jab injection immunisation flu-shot booster flu-jab flu-vaccine covid-vaccine tetanus
  - id: home-doctor
    offered_as: 医生上门 上门看病 家庭医生
    zh: 医生上门 大夫上门 上门看病 家庭医生 出诊 医生来家 大夫来家 医生到家 在家看病 上门打针 上门输液 去不了医院 家庭病床 请大夫 请医生来 叫大夫 叫医生来 上门诊 上门抽血 上门量血压 上门瞧病 签约医生 家医
    en: house-call doctor-home doctor-come doctor-visit family-doctor
    pairs:
      - 医生 大夫 看病 生病 护士 doctor + 上门 到家 来家 家里 下不了楼 出不了门 home house
  - id: way-to-doctor
    offered_as: 去哪儿看病
    zh: 医院 急诊 诊所 卫生院 卫生站 社区医院 卫生服务中心 卫生服务站
    en: hospital health-centre health-center medical-centre see-doctor
    pairs:
      - 医院 诊所 卫生院 卫生站 hospital clinic doctor + 在哪 怎么走 怎么去 最近的 附近 where nearest way
  - id: hospital-escort
    offered_as: 陪您看病 陪诊
    zh: 陪诊 陪看病 陪我看病 陪我去医院 去医院 上医院 陪同就医 就医 挂号 复查 复诊 取报告 做检查 住院 透析 没人陪看病 陪着去 陪着看病 不会挂号 看病没人陪 跑医院 大医院 做手术 胃镜 肠镜 做胃镜 做肠镜 核磁 彩超 化疗 放疗 专家号 取片子 办住院 办出院 陪检 陪床 陪同看病 陪我去看 陪着上医院 领我去医院 送我去医院 医院不会弄 医院排队 陪个诊 陪着检查
    en: escort accompany outpatient hospital-appointment gastroscopy colonoscopy dialysis chemo mri specialist
    hints: 陪 医院 hospital
    pairs:
      - 陪 带我 送我 一个人 没人 accompany take come go + 医院 看病 检查 hospital doctor
  - id: medicines
    offered_as: 吃药 用药 家里的药
    zh: 吃药 用药 服药 药怎么吃 药太多 药多 一起吃 混着吃 副作用 剂量 吃几片 说明书 过期药 药过期 药品 药物 降压药 降糖药 胰岛素 药师 忘吃药 吃错药 饭前饭后 保健品 处方 中药西药 药盒 药量 漏服 停药 能不能一起 药名 止痛药 感冒药 安眠药 几种药 药片 胶囊 药丸 吃重 相克 药效 用量 忌口 消炎药 抗生素 退烧药 分药 药咋吃 吃啥药 吃什么药 药吃混 药吃多 药分不清 一堆药 好几种药 两种药 饭前吃 饭后吃 空腹吃 冲突不 药盒子
    en: medicine medication pill tablet drug dose dosage prescription pharmacist side-effect meds antibiotic painkiller insulin capsule expired-medicine mix-pills
    hints: 药
    pairs:
      - 药 pills medicine tablets + 怎么吃 咋吃 吃法 一起 搞不清 分不清 弄不清 记不住 能不能吃 how together
      - 药 药盒 pills tablets + 看不懂 太多 过期 忘 混 吃几 副作用 forget expired
  - id: fetch-medicine
    offered_as: 买药 取药 代买 代办 吃药
    zh: 买药 取药 拿药 开药 配药 抓药 送药 药吃完 没药 药店 药房 续方 续药 带药 捎药 断药 药快没 代配药 药没了 药用完 药不够 买点药 拿点药 取个药 抓点药 买盒药
    en: pharmacy chemist buy-medicine pick-up-medicine pick-up-prescription refill drugstore out-of-pills
    pairs:
      - 药 medicine pills prescription + 买 取 拿 捎 代 没了 吃完 buy fetch collect ran-out
  - id: first-aid
    offered_as: 急救药箱 药箱 创可贴
    zh: 创可贴 创口贴 药箱 擦伤 划伤 割伤 烫伤 扭伤 崴脚 破皮 擦破 划破 割破 磕破 蹭破 手破 破了皮 流血 出血 伤口 包扎 纱布 绷带 碘伏 酒精 消毒 止血 体温计 中暑 藿香正气 红花油 云南白药 擦破皮 划伤了 碰伤 磕伤 夹伤 起泡 磨破 蚊子咬 风油精 烫了 烫到 烫着 烫了一下 切到手 切了手 割了 划了 扎了 磕了 磕到 夹到 扎刺 水泡 淤青 出鼻血 流鼻血 棉签 棉球 酒精棉 膏药 冰袋 烫伤膏 清凉油 蜇了 蛰了 挂彩 掉皮 量体温 拉了个口 划了个口 手流血 蹭掉皮 磕破皮 擦点药 抹点药 上点药 包一下 贴一下 止血贴 邦迪 红药水 紫药水 双氧水 十滴水 磨出泡 摔破 破口子 体温表 温度计 额温枪
    en: first-aid bandage plaster band-aid bandaid bleeding cut-finger cut-hand scraped graze sprain antiseptic heatstroke thermometer twisted ankle blister wound scald nosebleed gauze bruise splinter sting ice-pack disinfectant
    hints: 受伤 cut burn hurt
    pairs:
      - 手 手指 脚 腿 膝盖 胳膊 皮 hand finger knee leg arm + 划 割 破 擦 烫 磕 扎 口子 cut burn scrape scratch
      - 开水 热水 油 排气管 刀 玻璃 钉子 knife glass + 烫 割 划 扎 切 cut scalded
      - 打球 踢球 跑步 运动 football basketball + 崴 扭 伤 摔 hurt twisted
      - 摔 磕 蹭 碰 + 流血 破皮 破了 口子 肿了
  - id: distress
    offered_as: 心里话 舒心 心理 聊聊
    zh: 心烦 烦躁 烦心 郁闷 抑郁 焦虑 压力 心情 心里难受 心里堵 心里苦 心里不舒服 憋屈 委屈 难过 伤心 想哭 不开心 不高兴 想不开 不想活 活着没意思 自杀 崩溃 情绪 失眠 睡不着 睡不好 心事 倾诉 诉苦 开导 疏导 心理 心理咨询 心理医生 失恋 心累 发愁 害怕 减压 压抑 烦死 心慌意乱 提不起劲 没盼头 熬不住 撑不住 想死 轻生 产后抑郁 心结 憋闷 做噩梦 睡眠 整夜不睡 生闷气 闹心 糟心 心里憋 心里难过 心里烦 心里慌 想找人倾诉 心情不好 心情差 高兴不起来 老想哭 掉眼泪 活得累 活够了 没劲透 想不通 愁得慌 愁死 愁得 压力大 扛不住 胡思乱想 睡不踏实 整宿 喘不过气来 窝火 受气 一肚子气
    en: depressed depression anxious anxiety stress stressed sad unhappy upset insomnia cant-sleep cannot-sleep counselling counseling counsellor therapist therapy mental psychologist suicidal grief overwhelmed feeling-down feel-down feel-low panic burnout hopeless crying miserable bereavement feeling-low feeling-blue fed-up cant-cope worthless no-motivation low-mood
    hints: 烦 心里 worried sleep talk
    pairs:
      - 心里 心 mood feel + 烦 堵 闷 慌 苦 乱 难受 不好 不痛快 bad awful terrible hopeless
  - id: parenting
    offered_as: 家庭教育 心里话 心理 护苗
    zh: 叛逆 厌学 不想上学 不听话 沉迷 网瘾 打游戏 青春期 亲子关系 管不住 霸凌 被欺负 育儿 教育孩子 不爱上学 不肯上学 不爱学习 玩手机上瘾 顶嘴 逃学 早恋 不写作业 沉迷游戏 管教 不跟我说话 孩子脾气 青少年
    en: parenting teenager bullied bullying gaming rebellious teen truancy screen-time

  # Errands
  - id: shopping
    offered_as: 代买 代购 跑腿
    zh: 代买 代购 买菜 买米 买面 买油 买盐 买肉 买鸡蛋 买水果 买东西 捎菜 带菜 送菜 捎东西 带东西 帮买 帮我买 跑腿 超市 菜市场 菜场 日用品 生活用品 柴米油盐 米面 没米 没菜 没油 蔬菜 采购 购物 酱油 鸡蛋 牛奶 大米 卫生纸 没盐 没面 买点 带点 捎点 捎带 买瓶 买袋 买个菜 菜没了 米没了 油没了 送货 送上门 买不了 买米面 买馒头 买粮 粮油 口粮 油盐 调料 洗衣粉 桶装水 捎个 捎瓶 带瓶 代采 买不动 买早点 买生活 没粮 断粮 米吃完 菜吃完 油用完 盐没了 面没了 冰箱空 没吃的 买袋米 买桶油 捎袋 带袋 买点菜 买趟菜 赶不了集 去不了超市 买纸 买面条 买豆腐
    en: groceries grocery shopping buy supermarket vegetables rice milk eggs errand supplies toiletries food-shopping out-of-food fridge-empty
    hints: 买 捎 菜 deliver
    pairs:
      - 买 捎 带 送 没 缺 buy bring deliver out need + 菜 米 油 盐 鸡蛋 水果 肉 馒头 面条 牛奶 food bread rice fruit oil eggs
  - id: parcels
    offered_as: 快递代 代收 代取 搭把手
    zh: 取快递 拿快递 取件 取个快递 大件快递 搬快递 帮取快递
    en: fetch-parcel fetch-package carry-parcel carry-package
  - id: carrying
    offered_as: 搭把手 搬
    zh: 搬东西 搬家 搬家具 搬不动 抬不动 拎不动 提不动 扛不动 拿不动 太重 太沉 重物 搬上楼 扛上楼 抬上楼 搬下楼 挪柜子 搭把手 帮把手 帮个忙 小忙 扶我 扶下楼 背下楼 够不着 挂窗帘 浇花 搬不了 搬一下 抬一下 搬运 扛米 提东西 拎东西 煤气罐 下楼梯 扛不上 搬不上 抬不了 提不了 拎不了 挪一挪 挪床 抬床 抬轮椅 换桶水 扛水 卸货 扛不了 背不动 拖不动 抱不动 拎不上 提不上 抬不上 弄不上楼 拿上楼 送上楼 拎上楼 提上楼 死沉 挪个位置 挪家具 够不到 取高处 抬下楼 弄不上去 弄不动 拿不上去 搬不上去 一袋米
    en: carry heavy lift-box move-furniture moving helping-hand favour favor upstairs haul lug cant-reach
    hints: 搬 抬 扛 挪 帮忙 move luggage
    pairs:
      - 搬 抬 扛 挪 拎 move lift bring + 柜子 沙发 床 箱子 米 家具 冰箱 东西 楼上 上楼 box bed sofa wardrobe fridge bags table
      - 米 面 水 箱子 行李 柜子 东西 轮椅 + 上不去 上楼 下楼 不动 太沉 太重
  - id: spare-key
    offered_as: 保管钥匙 钥匙 搭把手
    zh: 钥匙 备用钥匙 存钥匙 放钥匙 寄存钥匙 忘带钥匙 反锁 锁门外 锁在外面 锁屋里 进不了家 进不去家 钥匙放 钥匙寄 留把钥匙 放把钥匙 存把钥匙 老忘钥匙 没带钥匙 钥匙落 钥匙忘 锁外头 锁外面 锁在门外 关在门外 关门外 进不了屋
    en: key spare-key locked-out lock-myself-out
    hints: 寄存 保管
    pairs:
      - 钥匙 key + 放 存 留 保管 忘 leave keep hold
  - id: locks
    offered_as: 开锁 小修 钥匙 请师傅
    zh: 开锁 换锁 门锁 锁坏 锁芯 配钥匙 锁打不开 钥匙断 锁眼 锁匠 门打不开 撬不开 指纹锁
    en: lock locksmith padlock
  - id: paperwork
    offered_as: 代办 办事指南
    zh: 代办 办证 办手续 证件 交材料 补办 跑手续 办事 办卡 换证 复印件 替我办 帮我办 帮着办 替我跑 跑不动手续 交表 递材料 办哪些 能办啥 办事流程 政务服务 便民服务 办业务 一网通办 材料
    en: paperwork document application register affidavit
    hints: 申请 permit 办理 手续
  - id: certificates
    offered_as: 开证明 代办
    zh: 证明 开证明 盖章 介绍信 开介绍信 开个证明 出证明 盖个章 公章 开个条 社区证明 居委会证明 开具证明 打证明 证明信 写证明 街道证明
    en: certificate stamp official-letter
  - id: proof-of-address
    offered_as: 居住证明 代办 居住证
    zh: 居住证明 住址证明 常住证明 住所证明 居住地证明 实际居住 暂住证明 住址盖章 证明我住 居住情况 地址证明
    en: proof-address proof-residence address-certificate
    pairs:
      - 证明 盖章 + 居住 住这 住址 常住
  - id: kinship
    offered_as: 亲属关系证明 代办
    zh: 亲属关系 亲属证明 关系证明 父子证明 母女证明 父女证明 母子证明 直系亲属 夫妻关系证明 一家人证明
    en: proof-kinship proof-relationship
    pairs:
      - 证明 + 父子 母女 父女 母子 亲属 一家人
  - id: police-record
    offered_as: 无犯罪 代办
    zh: 无犯罪 无违法 案底 政审 犯罪记录 违法记录 良民证 入职证明 政审表 无前科
    en: criminal-record police-check police-clearance
  - id: other-proofs
    offered_as: 无业等证明 收入证明 代办
    zh: 收入证明 贫困证明 困难证明 低收入证明 单身证明 未婚证明 婚姻证明 婚姻状况 无业证明 失业证明 在职证明 工作证明 无工作证明 婚育证明 未育证明 计生证明 财产证明 无房证明 家庭经济困难
    en: proof-income income-certificate single-status
  - id: identity-papers
    offered_as: 身份证 代办 民警
    zh: 身份证 换身份证 补身份证 办身份证 临时身份证 二代证 身份证丢 身份证过期 身份证到期 身份证掉 身份证消磁 身份证挂失
    en: identity identity-card id-card
  - id: hukou
    offered_as: 户口迁移 户口簿 户籍 代办 民警
    zh: 户口 户籍 户政 集体户
    en: hukou household-registration
  - id: hukou-move
    offered_as: 户口迁移 迁入 代办 民警
    zh: 迁户口 转户口 落户 迁户 户口迁 户口转 迁入 迁出 投靠 积分落户 人才落户 入户 积分入户 准迁证 迁移证 农转非 挪户口 买房落户
    en: move-hukou transfer-hukou
    pairs:
      - 户口 户籍 + 迁 转 挪 落
  - id: hukou-book
    offered_as: 户口簿 户口登记项目 代办 民警
    zh: 户口本 户口簿 户口页 改名字 改名 改姓 分户 并户 户主 户籍证明 改民族 改年龄 户口变更
    en: hukou-book change-name
  - id: newborn
    offered_as: 出生登记 新生儿 代办 民警
    zh: 上户口 上户 报户口 新生儿 出生证 出生证明 出生医学证明 出生登记 出生一件事 刚出生
    en: newborn birth-certificate register-birth
    pairs:
      - 宝宝 孩子 小孩 娃 婴儿 新生儿 二胎 baby + 户口 落户 上户 hukou
  - id: senior-card
    offered_as: 老年人优待 老年优待 敬老卡 老年卡 老年证 代办
    zh: 老年证 老年卡 优待证 敬老卡 老人卡 敬老证 老人证 老年乘车 免费乘车 乘车卡 坐车的卡 老年公交卡 老人公交卡 办公交卡 优待卡 老年优待 爱心卡 夕阳红卡 寿星卡 助残卡 免费坐车 免费坐公交 老年卡年审 老年人证 老年人卡 公交卡年审 公交卡年检
    en: senior-card bus-pass senior-pass
    pairs:
      - 老人 老年 老年人 60岁 65岁 70岁 六十 六十五 七十 + 公交 坐车 乘车 地铁 优待
  - id: social-security-card
    offered_as: 社保卡 社会保障卡 代办 问政策
    zh: 社保卡 医保卡 社会保障卡 市民卡 医疗卡 三代卡 电子社保卡 社保卡丢 医保卡丢 社保卡激活 社保卡密码 医保卡密码 医保码 医保电子凭证 电子医保
    en: social-security-card insurance-card
  - id: personnel-file
    offered_as: 档案存放 人事档案 代办
    zh: 档案 人事档案 查档案 调档 存档 转档案 提档 毕业生档案 档案在哪
    en: personnel-file
  - id: childbirth-register
    offered_as: 生育登记 生育服务 准生证 代办 问政策
    zh: 准生证 生育登记 生育证 生育服务证 生育服务单 怀孕 生孩子 生育 怀孕登记 二胎 三胎 二孩 三孩 孕妇 备孕 怀上了 生二胎 孕妇建档 怀孕建档 母子健康手册 孕前检查 叶酸
    en: pregnant pregnancy birth-permit
  - id: party-members
    offered_as: 组织关系 党员 代办
    zh: 党组织关系 组织关系 党关系 党员 党员报到 流动党员 党费 交党费 入党 入党申请 党支部 党建 党组织 在职党员 双报到 团关系 团员
    en: party-member party-membership party-dues
  - id: bills
    offered_as: 燃气缴费 缴费窗口 代缴
    zh: 交电费 交水费 电费 水费 燃气费 暖气费 取暖费 煤气费 网费 有线电视费 欠费 水电费 缴电费 缴水费 交燃气 交煤气 交暖气费 买电 电卡 水卡 燃气卡 煤气卡 充燃气 充水卡 交网费 生活缴费 燃气卡充值 燃气充值 电卡充值 水卡充值 电表充值 缴费机 供暖费 采暖费 水电煤 电表过户 水表过户 燃气过户 燃气开户 开通燃气 开通天然气 天然气费 阶梯电价 燃气安检 燃气检查 换燃气表 换水表
    en: pay-bill utility electricity-bill water-bill gas-bill power-bill pay-electricity pay-water pay-gas
    hints: 缴费 交费 bill
    pairs:
      - 交 缴 充 pay + 电费 水费 燃气 天然气 煤气费 暖气费 bill bills
  - id: phone-credit
    offered_as: 话费 缴费窗口 代缴
    zh: 话费 充话费 交话费 手机充值 充流量 停机 充电卡
    en: top-up phone-bill phone-credit recharge-credit
  - id: forms
    offered_as: 填表 约个时间 代办
    zh: 填表 填表格 表格 不会填 不识字 不会写字 写材料 写申请 代写 写信
    en: fill-form fill-out form
  - id: printing
    offered_as: 打印 复印
    zh: 打印 复印 扫描 传真 打印机 复印机 印一份 印几份 影印 塑封 过塑 彩印 打份材料 印东西 印材料 印几张 印一张 打几张 打一份 打文件 打印店 复印店 文印
    en: print printer photocopy scanner photocopier xerox fax scan-document laminate printout make-copy make-copies copy-id copy-passport copy-document
    pairs:
      - 复印 打印 扫描 photocopy print copy + 身份证 证件 户口 材料 证明 社保卡 医保卡 简历 合同 作业 照片 id card document certificate resume contract homework
  - id: smartphone
    offered_as: 学手机 学用手机 智能手机
    zh: 学手机 用手机 智能手机 智能机 手机不会 不会用手机 玩手机 教手机 微信 视频通话 视频聊天 发朋友圈 支付宝 扫码 手机支付 网上挂号 网购 打车 抖音 下载 手机拍照 学电脑 电脑 手机课 学拍照 不会发 发照片 发语音 健康码 二维码 手机卡顿 字体调大 手机设置 手机不懂 发红包 网上买 网上缴费 扫一扫 小程序 手机内存 连不上网 打视频 快手 拼多多 淘宝 平板 老人机 忘了密码 不会扫 不会付款 不会视频 不会上网 不会挂断 手机弄不明白 手机玩不转 发微信 加好友 手机没声 手机不响 清内存 清垃圾短信 装软件 手机广告 视频电话 跟孙子视频 网上交费 手机交费
    en: smartphone wechat alipay app video-call use-phone learn-phone computer tablet-computer ipad password texting qr-code online-shopping facetime
    hints: 手机 不会用 phone
    pairs:
      - 手机 phone mobile + 不会 教 学 不懂 弄不 怎么用 设置 teach learn how-use
      - 微信 视频 扫码 付款 挂号 打车 + 不会 学 教 弄不来 不懂
  - id: appointment
    offered_as: 约个时间 服务台 服务窗口 请网格员联系
    zh: 约时间 约个时间 面谈 当面说 当面问 预约办事
    en: appointment
    hints: 预约
  - id: queue-number
    offered_as: 服务台 服务窗口 取号
    zh: 取号 排号 排队 拿号 叫号 窗口 柜台 前台
    en: queue take-number counter front-desk line-up
    hints: 打印 复印 print photocopy
  - id: mending
    offered_as: 缝补 缝缝补补 裁缝 大集
    zh: 缝补 补衣服 改衣服 改裤脚 裤脚 扦边 拉链 扣子 裁缝 缝纫 修鞋 补鞋 修伞 修表 补裤子 裤子破 衣服破 开线 钉扣子 换拉链 锁边 裤子长 鞋开胶 鞋底 针线 裤腿 裤腿长 裤子太长 裁裤 改裤 缝衣服 缝一下 缝两针 掉扣 扣子掉 拉锁 破了个洞 鞋坏 鞋破 伞坏 伞骨 打补丁
    en: sewing mend tailor zip zipper hem shoe-repair stitch alteration cobbler trousers button torn ripped
    pairs:
      - 裤子 衣服 袖子 裤腿 鞋 trousers coat jacket + 破 改短 太长 缝 补 开线 torn shorten
  - id: sharpening
    offered_as: 磨刀
    zh: 磨刀 菜刀 刀钝 刀不快 磨剪子 磨剪刀 剪子 刀不利 切不动 剪刀钝 剪刀不快 戗菜刀 磨一磨 磨磨刀 钝了
    en: knife knives sharpen blunt dull-knife dull-scissors
    hints: 刀
    pairs:
      - 菜刀 剪刀 剪子 knife scissors + 钝 不快 磨 切不动 dull

  # Repairs at home
  - id: plumbing
    offered_as: 小修 水管 维修 自家漏水 请师傅
    zh: 水管 漏水 滴水 水龙头 龙头 马桶 马桶堵 厕所堵 冲不下去 不冲水 水箱 地漏 水槽 洗手池 洗菜池 水池 下水 不下水 疏通 通下水道 管道 管子 爆管 阀门 花洒 淋浴头 角阀 反味 返水 水管工 水工 关不紧 关不严 下水慢 堵塞 堵住 渗漏 喷水 跑水 滴答 软管 浴缸 蹲坑 便池 坐便器 堵马桶 水表 太阳能漏 净水管 下水管 水阀 混水阀 洗脸盆 面盆 洗碗池 菜盆 马桶盖 马桶漏 抽水 通马桶 水漫 上水管 水嘴 漏个不停 下不去水 水下不去 水流不停 流水不止 关不住 拧不紧 滴滴答答 水管裂 水管冻 水管爆 厕所不通 冲不了水 不上水 往上冒 往上返 池子堵 洗手盆
    en: plumber plumbing leak pipe tap faucet drip sink clogged toilet-blocked blocked-toilet toilet-clogged toilet-flush flush drain running-toilet toilet-running burst unclog plunger basin cistern wont-flush wont-drain
    hints: 漏 堵 blocked
    pairs:
      - 厕所 马桶 卫生间 厨房 水池 下水道 管 toilet kitchen bathroom sink shower + 堵 漏 滴 不通 坏 blocked clogged leak broken overflow
  - id: electrics
    offered_as: 小修 水电 电工 维修 请师傅
    zh: 跳闸 插座 开关 电线 线路 短路 保险丝 电闸 电表 电工 家里没电 家里停电 插头 插排 接触不良 灯管 灯泡 换灯 吸顶灯 家里灯 厨房灯 卧室灯 客厅灯 屋里灯 突然黑 全黑 冒火花 打火花 接线 灯座 镇流器 浴霸 空开 空气开关 漏保 电灯 日光灯 节能灯 灯闪 灯憋 灯烧 插板 插线板 合不上闸 烧保险 掉闸 闸跳 老跳 推不上闸 灯泡坏 灯泡憋 灯管闪 插座坏 插座没电 插座松 开关坏 屋里不亮 电门
    en: electrician socket outlet fuse wiring breaker tripped switch bulb lightbulb ceiling-light sparks short-circuit plug power-point trips-breaker
    hints: 灯 不亮
    pairs:
      - 家里 我家 屋里 厨房 卧室 客厅 厕所 卫生间 home flat apartment kitchen bedroom bathroom + 灯 没电 黑 断电 light lamp power
      - 插座 开关 灯泡 灯管 + 坏 换 烧 松 不亮 没电
  - id: light-bulb
    offered_as: 换灯泡 小修 请师傅
    zh: 换灯泡 灯泡
    en: change-bulb light-bulb bulb
  - id: appliances
    offered_as: 家电 小修 维修 请师傅
    zh: 家电 电器 洗衣机 电视 电视机 热水器 电饭锅 电饭煲 油烟机 抽油烟机 燃气灶 煤气灶 灶台 打不着火 电风扇 风扇 电磁炉 烧水壶 遥控器 机顶盒 收音机 不制冷 不制热 不脱水 不转 没图像 冰箱坏 冰箱不 空调坏 空调不 空调漏水 修空调 修冰箱 微波炉坏 不出热水 没热水 不通电 开不了机 不启动 不工作 没声音 没画面 不加热 点不着 点不着火 电热水壶 电暖器 电热毯 净水器 路由器 不转了 甩不干 雪花屏 不出风 冰柜 电视没台 电压力锅 豆浆机 洗碗机 抽烟机 煤气炉 排气扇 电暖气 空调不冷 加氟 不出影 不出声 没影了 收不到台 不甩干 不排水 不进水 烧不开 烧不热 打不燃 不打火 电饭锅坏 电扇 小家电
    en: appliance washing-machine washer tv television water-heater boiler stove cooker fan fridge-broken fridge-not refrigerator-broken broken-fridge air-conditioner-broken ac-broken aircon-not not-cooling no-hot-water dryer kettle rice-cooker freezer dishwasher oven remote-control
    hints: 冰箱 空调 fridge
    pairs:
      - 冰箱 空调 微波炉 电视 洗衣机 热水器 fridge refrigerator air-conditioner aircon ac microwave + 坏 不制冷 不凉 不冷 不转 不响 不动 不工作 漏水 修 异响 broken working repair fix stopped
  - id: small-repairs
    offered_as: 小修 维修 报修 请师傅
    zh: 维修 修理 报修 修东西 修一下 修修 师傅 修理工 维修工 门坏 窗户 纱窗 门窗 门把手 柜门 抽屉 合页 椅子坏 桌子 家具 关不上 打孔 安装 玻璃碎 修修补补 修门 修窗 修纱窗 换玻璃 晾衣架坏 窗帘杆 床板 挂画 钉个 装架子 门轴 推拉门 门吱 门关不严 窗户漏风 漏风 透风 门响 门歪 腿断了 桌腿 椅子腿 床塌 床晃 散架 松动 晾衣绳 拉不动 推不开 打个眼 挂个东西
    en: repair fix handyman repairman window hinge furniture cupboard install shelf drawer doorknob curtain-rail wobbly squeaky door-handle
    hints: 修 坏 坏了 不好使 失灵 故障 不能用 broken broke not-working stopped-working
    pairs:
      - 门 窗 锁 柜子 椅子 床 抽屉 door window + 坏 松 掉 关不 打不开 卡住 broken stuck jammed
  - id: heating
    offered_as: 供暖 暖气 楼里的问题 楼里院里 小修 停暖
    zh: 暖气 暖气片 供暖 供热 地暖 不热 停暖 没暖气 屋里冷 家里冷 暖气不热 暖气漏 放气 室温 试水 暖气凉 暖气不暖 屋里不暖 屋里冻 屋子冷 不供暖 来暖气 送暖气 热力
    en: heating radiator heater no-heat central-heating
    pairs:
      - 暖气 radiator + 凉 冷 不热 漏 cold
  - id: outage
    offered_as: 停水 停电 楼里的问题 楼里院里 公告
    zh: 停水 停电 停气 断水 断电 没水了 水压 水发黄 来水 来电 没信号 断网 没电了 没气了 停燃气 没水 什么时候来水 什么时候来电 供电局 自来水公司 燃气公司
    en: water-off power-off power-cut outage blackout no-water water-cut no-electricity water-pressure

  # The building and the street
  - id: building
    offered_as: 楼里的问题 楼里院里 物业维修
    zh: 物业 楼道 楼梯 楼梯间 走廊 单元门 楼门 门禁 对讲机 门铃 楼道灯 声控灯 感应灯 楼梯灯 楼道黑 电梯 电梯坏 外墙 墙皮 脱落 屋顶 楼顶 房顶 漏雨 渗水 天花板 墙裂 裂缝 发霉 地下室 车棚 栏杆 信箱 监控 摄像头 公共设施 健身器材 化粪池 楼上漏水 楼里 公共区域 管道井 水箱间 防盗门 刷卡 刷不开 瓷砖掉 墙砖 雨棚 落水管 路面脏 楼下门 地库 车库 小区大门 大门坏 道闸 广告牌 外墙砖 阳台 围墙 公告栏坏 楼道窗 楼道门 单元楼 电梯停 电梯按钮 可视门铃 楼梯扶手 墙面 洇水 阴水 楼板 排水管 雨水管 天台 门岗 物业公司 物业不管 长毛 长霉 返潮 电梯不动 电梯不走 电梯故障 电梯响 电梯抖 楼道没灯 楼门关不上 门禁坏 顶楼漏 房子漏 掉墙皮 掉瓷砖 楼顶漏 单元门坏
    en: elevator lift stairwell staircase hallway corridor intercom entrance-door door-entry roof ceiling mould mold property-management cctv landing buzzer lobby gutter
    hints: 小区 院里 stairs building
    pairs:
      - 楼道 楼梯 走廊 单元 楼里 hallway stairs stairwell corridor building + 灯 黑 门 脏 扶手 漏 坏 light dark door dirty rail broken
      - 电梯 门禁 单元门 楼顶 lift elevator + 坏 停 不动 卡 漏 stuck broken
  - id: estate-services
    offered_as: 这些事问物业 物业费
    zh: 物业费 交物业费 管理费 门禁卡 电梯卡 门卡 钥匙扣 装修登记 装修申请 装修手续 装修许可 装修押金 维修基金 维修资金 停车费 停车证 停车卡 租车位 车位申请 申请车位 办车位 买车位 业委会 业主委员会 换物业
    en: service-charge door-card parking-permit
  - id: new-lift
    offered_as: 装电梯 提件事 添点什么
    zh: 装电梯 加装电梯 加电梯 没电梯 没有电梯 旧改 老旧小区
    en: install-elevator install-lift add-elevator no-elevator
  - id: street-light
    offered_as: 路灯 太阳能灯
    zh: 路灯 街灯 路上黑 路太黑 路黑 黑漆漆 黑乎乎 漆黑 太黑 摸黑 没灯 照明 灯杆 看不见路 看不清路 巷子黑 没路灯 灯不亮 灯灭 灯不着 晚上黑 晚上太黑 夜路 走夜路 太暗 光线暗 黑灯瞎火 红绿灯 信号灯 路灯坏 路灯不亮 伸手不见五指 黑咕隆咚 乌漆嘛黑 黢黑 庭院灯 院子黑 黑灯 灯瞎了 路灯灭 路灯闪 一片黑 啥也看不见 黑得很 黑黢黢 黑洞洞 胡同黑 没有亮 没亮光 灯杆歪
    en: streetlight street-light street-lamp streetlamp lamppost lamp dark flickering lighting lights-out traffic-light unlit pitch-black
    hints: 灯 不亮 灯坏 黑 闪 light
    pairs:
      - 路 路上 街 路口 巷子 外面 小区 院里 street road lane alley path outside + 灯 黑 暗 看不见 看不清 light lamp dark
  - id: road-damage
    offered_as: 路坏 路面 井盖
    zh: 路面 路坏 路烂 路不平 坑 大坑 坑洼 坑坑洼洼 有坑 井盖 窨井 下水道盖 地砖 砖松 翘起 塌陷 路塌 人行道 盲道 马路 台阶 绊倒 绊脚 护栏 减速带 修路 破损 开裂 裂开 凹 陷下去 坑多 颠 硌 路面烂 地砖松 砖翘 洞 盖子没了 沙井 路沿 马路牙子 路砖 水泥路 柏油 鼓包 井口 箅子 雨水篦 绊人 绊了 路不好走 地砖翘 地砖碎 砖碎 地不平 路上有坑 踩空 踩一脚水 差点绊 绊一跤 井盖松 井盖翘 井盖晃 井盖响 井盖丢 下水井 路陷 地陷 台阶坏
    en: pothole manhole pavement sidewalk road hole paving uneven kerb curb cobbles drain-cover loose-slab loose-tile
    hints: 路 道路 cracked
    pairs:
      - 路 路上 地上 地面 街 road street path + 坑 洞 烂 裂 塌 不平 坏 破 broken damaged cracked hole
      - 井盖 地砖 台阶 路面 + 松 碎 翘 没了 缺 晃 断
  - id: flooding
    offered_as: 积水 淹水 内涝
    zh: 积水 淹 淹水 水淹 被淹 进水 内涝 涨水 倒灌 排水 下水道 污水 冒水 雨水 水坑 水太深 趟水 发大水 洪水 漫水 排不出 排不掉 泡水 汪水 蹚水 没过脚 下水道冒 返污 水漫过 过膝 没膝 没脚脖 过不去人 成河 水排不走 一下雨就淹 桥洞 涵洞 地道积水 一滩水 大水坑 水深
    en: flood flooded waterlogged puddle sewer sewage standing-water storm-drain overflowing pooling underpass knee-deep
    hints: drain
    pairs:
      - 路 路上 门口 院里 地下室 车库 小区 街 road street basement + 积水 都是水 全是水 淹 一片水 water
      - 水 water + 过膝 过膝盖 到膝盖 没过 过脚 到小腿 齐腰 过不去 漫 排不 knee deep
  - id: local-phones
    offered_as: 物业电话 常用热线
    zh: 物业电话 物业的电话 物业号码 联系物业 维修电话 水工电话 常用电话 便民电话 派出所电话 民警电话 热线 市长热线 12345 投诉电话 街道电话 街道办电话 便民热线 服务热线
    en: property-manager property-office
    pairs:
      - 物业 水工 水管工 派出所 民警 片警 property plumber + 电话 号码 number
  - id: litter
    offered_as: 脏乱 垃圾 保洁
    zh: 垃圾 垃圾桶 垃圾堆 没人收 没人清 没人扫 乱扔 乱倒 乱丢 臭 臭味 异味 太脏 很脏 脏乱 环境卫生 建筑垃圾 大件垃圾 狗屎 狗粪 粪便 大小便 小广告 乱贴 涂鸦 油烟 扬尘 占道 乱摆摊 违建 乱搭 垃圾满 满了没人 溢出 没清 清运 烟头 痰 落叶 渣土 废家具 泔水 招苍蝇 臭烘烘 难闻 熏人 脏兮兮 乱七八糟 乱堆 垃圾站 垃圾箱 垃圾房 果皮箱 厨余 臭水 恶臭 臭气 发臭 猫屎 狗尿 随地 牛皮癣 旧沙发 旧床垫 没人打扫 堆成山 没人倒 没人拉走 臭死 臭得 味太大 味儿大 满地垃圾 遍地 堆了好几天 脏得 脏死 拉屎没人 到处是屎 贴广告 违章建筑 违章搭建 烧烤扰民 烧烤摊 油烟扰民
    en: rubbish trash garbage litter bin dumping dirty smell stink graffiti dog-poo dog-poop dog-mess waste dumped fly-tipping overflowing-bin flyers dumpster filthy mattress stench
    hints: 脏 卫生 mess
    pairs:
      - 烧烤 饭馆 饭店 摊 餐馆 + 油烟 呛 熏 占道 脏
      - 垃圾 rubbish bins + 满 臭 没人 堆 full smell
  - id: waste-sorting
    offered_as: 垃圾怎么分类 垃圾分类
    zh: 垃圾分类 可回收 有害垃圾 干垃圾 湿垃圾 废电池 旧电池 扔垃圾 倒垃圾 什么垃圾 沙发 旧沙发 旧家具 旧床垫
    en: recycle recycling which-bin old-batteries used-batteries sofa couch old-furniture bulky
    hints: batteries
    pairs:
      - 垃圾 电池 灯管 rubbish trash garbage waste batteries + 分类 怎么分 扔哪 怎么扔 sort sorting dispose recycle
  - id: pests
    offered_as: 灭鼠 消杀 脏乱 楼里的问题 楼里院里
    zh: 老鼠 耗子 蟑螂 蚊子 苍蝇 虫子 白蚁 马蜂窝 马蜂 消杀 灭鼠 臭虫 跳蚤 蚂蚁 飞虫 蚊虫 蜂窝 黄蜂 打药 除虫 灭蚊 有蛇
    en: rat mice mouse cockroach mosquito pest wasp bedbug ant termite hornet vermin roach
  - id: greenery
    offered_as: 绿化 楼里的问题 楼里院里 脏乱 添点什么
    zh: 绿化 树枝 树倒 大树 修剪 杂草 草坪 挡光 花坛 毁绿 枯树 绿化带 绿地 占绿地 树枝挡 树杈 树太高 枯枝 草太高 除草 灌木 剪枝 砍树 树叶
    en: tree branch weeds lawn overgrown hedge bush prune
    hints: 树
    pairs:
      - 树 树枝 草 + 倒 断 挡 枯 太高 太密
  - id: noise
    offered_as: 噪音 扰民 调解
    zh: 噪音 噪声 太吵 很吵 好吵 吵死 吵得 吵人 吵闹 扰民 声音大 声音太大 动静大 装修 施工 半夜 喇叭 狗叫 鸣笛 广场舞吵 广场舞太吵 广场舞声音 广场舞扰民 楼上吵 闹腾 吵醒 吵得睡不着 吵到 咚咚 蹦跳 跺脚 砸墙 敲墙 轰鸣 放音乐 外放 鞭炮 闹哄哄 嗡嗡 太闹 好闹 震天响 吵翻天 音响太大 大喇叭 叫个不停 狂叫 拖椅子 弹琴吵 唱歌吵 打孔声 低频 噪声大 没法睡 不消停 吵得慌 太闹腾 吵得很 叮叮咣咣 叮叮当当 咣咣 哐哐 大半夜 半夜唱 半夜吵 整夜叫 一直叫 老叫唤 汪汪 吵个不停 震得 电钻声 电钻响
    en: noise noisy loud barking drilling-noise construction renovation racket stomping honking din barks
    hints: 吵 电钻
    pairs:
      - 楼上 楼下 隔壁 邻居 广场舞 音乐 工地 狗 upstairs neighbour neighbor music dog + 吵 闹 响 声音 动静 蹦 loud noise bark
      - 半夜 夜里 晚上 一大早 night midnight + 吵 响 闹 叫唤 敲 shouting banging
  - id: bad-parking
    offered_as: 乱停 脏乱 消防通道 提件事
    zh: 乱停 乱停车 违停 乱放 占车位 车位被占 占用车位 挡路 挡道 堵路 堵门 堵门口 僵尸车 共享单车 挪车 车堵 车挡 地锁 没地方停车 停车难 车位不够 停人行道 挡住门 堵车位 压线 占道停 乱停乱放 横着停 占盲道 出不去车
    en: illegal-parking illegally-parked parked blocking abandoned-car double-parked park-pavement park-sidewalk blocked-driveway
    hints: 车位
    pairs:
      - 车 car cars bikes scooters + 堵 挡 占 乱 block parked
  - id: animals
    offered_as: 宠物 流浪 脏乱 调解
    zh: 流浪狗 流浪猫 野狗 野猫 遛狗 不拴绳 不牵绳 不栓绳 没拴绳 狗咬 大狗 宠物 养鸡 恶犬 狗追 追着咬 咬人 猫叫 狗没绳 不牵狗 烈性犬 鸽子
    en: dog stray cat leash pet unleashed
    hints: 狗 猫
    pairs:
      - 狗 猫 dogs cats + 太多 乱跑 吓人 没人管 loose
      - 狗 dog + 绳 追 咬 扑 吓 lead chase bit
  - id: dog-licence
    offered_as: 养犬登记 犬证
    zh: 狗证 犬证 养犬 养狗 狗牌 犬牌 养犬证 养狗证 宠物登记 宠物证
    en: dog-licence dog-license register-dog
    pairs:
      - 狗 犬 + 办证 登记 上牌 上户口 年检
  - id: pet-care
    offered_as: 宠物 寄养
    zh: 喂猫 喂狗 寄养 兽医 宠物看病 宠物医院 宠物寄养 宠物美容 宠物疫苗 绝育 猫粮 狗粮 领养 宠物店 猫没人喂 狗没人喂 帮遛狗 代遛 代喂 上门喂 宠物托管 看猫 看狗 猫砂 养猫
    en: pet-sitting feed-cat walk-dog vet veterinarian pet-boarding grooming kennel adopt-cat adopt-dog pet-food dog-food cat-food dog-sitter cat-sitter dog-walker dog-walking
    pairs:
      - 猫 狗 宠物 cat dog pet puppy + 看病 生病 病了 打针 疫苗 洗澡 剪毛 寄养 sick vaccine vaccination wash boarding haircut
      - 猫 狗 宠物 cat dog pet + 没人喂 帮忙喂 帮喂 没人遛 托管 照看 寄放 feed sitter
  - id: fire-hazard
    offered_as: 消防隐患 消防
    zh: 消防 消防通道 消防栓 消火栓 灭火器 烟感 报警器 安全出口 逃生通道 飞线 拉线 私拉 拉电线 楼道充电 楼道里充电 电动车上楼 电瓶车上楼 进电梯 进楼道 电池上楼 杂物 堆杂物 堆东西 堆满 堆放 易燃 隐患 火灾隐患 电线老化 电线裸露 楼道堵 通道堵 堵死 堵着 充电隐患 电线乱 乱拉 乱接 甩线 吊线 应急灯 防火门 没水带 入户充电 拖线板 从窗户拉 堆破烂 堆废品 灭火器过期 消防门 疏散通道 消防车进不 烧纸 焚烧 堆纸壳 堆纸箱 推进楼 推上楼 推进电梯 拎电瓶 电瓶拿回家 垂下来 电线垂 电线掉 电线耷拉 拉根线 扯线 扯电线 通道被占 通道被堵 鞋架 鞋柜 占过道
    en: fire-hazard fire-exit fire-escape fire-lane extinguisher smoke-alarm smoke-detector hydrant clutter junk flammable exit-blocked blocked-exit charging-hallway charging-stairwell charging-corridor fire-door sprinkler fire-risk dangling-wire exposed-wire extension-cord
    hints: 堆 hazard 纸箱 纸壳
    pairs:
      - 楼道 楼梯 走廊 楼里 屋里 楼上 窗户 电梯 hallway stairs stairwell corridor indoors window inside + 充电 电动车 电瓶 电线 堆 堵 charging ebike e-bike scooter cable boxes piled blocked
      - 通道 出口 exit escape + 堵 占 锁 挡 blocked locked
      - 楼道 楼梯 走廊 过道 门口 通道 + 纸箱 纸壳 破烂 废品 旧家具
      - 过道 楼道 走廊 楼梯口 + 放满 堆 占 摆 塞 杂物 东西
  - id: falling-objects
    offered_as: 高空抛物 楼里的问题 楼里院里 民警 调解
    zh: 高空抛物 高空坠物 往下扔 楼上扔 扔东西 掉东西 往楼下扔 从楼上扔 泼水 扔烟头 花盆
    en: falling-objects throwing
  - id: improvements
    offered_as: 添点什么 微实事
    zh: 长椅 凳子 座椅 加个 装个 添个 加装 增设 加盏灯 装灯 凉亭 晾衣杆 晾衣架 晒被子 充电桩 坡道 无障碍 儿童设施 没地方坐 改造 小区改善 晾衣服 晒衣服 安个 建个 修个 多装 多放 添置 歇脚的椅子 健身设施 晾晒 加把椅子 加几个 安几个 装几个 斜坡 遮阳棚 充电棚 宣传栏 篮球架 乒乓球台 想添 能不能装 能不能加 加条凳 坐的地方太少 没处坐 没处晾 没处晒 搭个棚 修个坡 装个扶手 多几个 添置点 加个灯
    en: bench improvement ramp add-bench more-benches shelter-bikes clothesline playground-equipment
    pairs:
      - 装 加 添 安 建 多放 希望 install add more + 椅子 长椅 凳子 灯 扶手 器材 车棚 垃圾桶 bench seats lights equipment
      - 放几 摆几 加几 多几 + 椅子 凳子 长椅 灯

  # Emergencies
  - id: fire
    offered_as: 紧急求助 着火
    zh: 着火 起火 失火 火灾 冒烟 烧起来 烧焦 爆炸 救火 火警 烧着 火苗 浓烟 焦味 糊味 燃起来 起火了
    en: fire smoke burning explosion flames
  - id: gas
    offered_as: 紧急求助 煤气 一氧化碳
    zh: 煤气味 燃气味 煤气泄漏 燃气泄漏 漏气味 煤气 燃气 天然气 一氧化碳 中毒 烧炭 漏电 触电 瓦斯 液化气 臭鸡蛋味 煤气漏 电到
    en: gas gas-leak smell-gas carbon-monoxide poisoning electric-shock electrocuted
  - id: collapse
    offered_as: 紧急求助 急救
    zh: 救命 急救 救护车 叫救护车 晕倒 昏倒 昏迷 晕过去 倒地 摔倒 跌倒 起不来 爬不起来 叫不醒 没呼吸 喘不上气 呼吸困难 胸口疼 胸痛 胸闷 心脏病 心梗 抽搐 噎住 溺水 大出血 紧急 急事 出事 被困 困在电梯 困电梯 电梯困人 除颤 不省人事 没反应了 吐血 休克 犯病 突发 发病 摔地上 倒下 120 110 119 中风了 嘴歪 口吐白沫 癫痫 羊角风 上不来气 憋气 心口疼 心绞痛 卡住喉咙 没意识 快来人 猝死 心肺复苏 倒地上 倒在地上 不喘气 喊不应 叫不应 叫不答应 人不行了 快不行了 晕死 昏过去 背过气 心脏不舒服 心脏疼 喘不过气 卡嗓子 卡住嗓子 摔得起不来
    en: emergency ambulance collapsed fainted unconscious heart-attack chest-pain choking not-breathing cant-breathe fell fallen trapped stuck-elevator stuck-lift sos urgent aed seizure unresponsive cpr defibrillator passed-out
    pairs:
      - 老人 有人 老伴 大爷 奶奶 我妈 我爸 someone man woman grandma grandpa + 摔倒 摔了 摔地 倒了 倒在 晕 躺在地 不动了 fell collapsed
  - id: missing-person
    offered_as: 走失 紧急求助 民警
    zh: 走失 走丢 失踪 孩子丢 老人丢 孩子不见 老人不见 找不到孩子 找不到老人 找不到家 寻人 孩子找不到 孩子找不着 老人找不到 老人找不着 人不见 没回家 走散 找不到人 迷路老人 走迷 不知去向 离家出走 失联
    en: missing missing-child lost-child wandered
    hints: 不见了
    pairs:
      - 我爸 我妈 老伴 爷爷 奶奶 老人 孩子 孙子 孙女 老头 老太太 dad mum grandma grandpa child + 找不着 找不到了 不见了 没回来 丢了 走没 disappeared
  - id: crime
    offered_as: 民警 警察 紧急求助 常用热线 巡逻
    zh: 警察 民警 片警 派出所 公安 报警 报案 小偷 被偷 偷了 被盗 失窃 盗窃 车丢 电瓶被偷 撬 抢劫 打人 被打 打架 家暴 威胁 骚扰 跟踪 可疑 陌生人 治安 赌博 吸毒 贼 进贼 扒手 被抢 被撬 划车 砸车 闹事 耍酒疯 醉汉 尾随 恐吓 警务室 警官 被偷看 偷拍
    en: police cop police-officer theft stolen stole thief burglary robbed crime violence harassment suspicious abuse threatened burglar vandalism stalker
    hints: 偷
    pairs:
      - 车 电瓶 手机 钱包 快递 外卖 bike phone wallet scooter + 偷 盗 不见了 stolen
  - id: patrol
    offered_as: 巡逻 民警
    zh: 巡逻 夜巡 不安全 保安 晚上安全
    en: patrol security unsafe
  - id: fraud
    offered_as: 诈骗 反诈 民警
    zh: 诈骗 被骗 骗子 骗钱 骗了 上当 受骗 反诈 防骗 电诈 陌生电话 可疑电话 可疑短信 中奖 转账 刷单 冒充 传销 非法集资 理财 推销 验证码 卖保健品 上门推销 假冒 骗人 骗局 套路 骗走 是不是骗 真的假的 要我转钱 汇款 高利息 投资 骗保 假警察 假客服 公检法 杀猪盘 退款电话 养老骗局 银行卡号 被忽悠 忽悠 被套路 可疑链接 让我转账 让我汇钱 让我打钱 说我中奖 说我涉嫌 安全账户 免费鸡蛋 领鸡蛋 卖药的 神药 不明链接 点了链接 被人骗 钱被转走 冒充孙子 冒充客服 怕被骗 钓鱼网站 钓鱼短信 反诈宣传 防诈骗 电信诈骗 反诈中心 银行打电话 银行来电
    en: scam scammed scammer fraud cheated phishing swindled conned suspicious-call fake swindle con-artist dodgy-call
    hints: 骗
    pairs:
      - 电话 短信 微信 陌生人 call text message stranger + 转钱 打钱 要钱 密码 银行卡 money password transfer
      - 让我 叫我 要我 催我 + 转账 汇款 打钱 转钱 验证码
  - id: lost-property
    offered_as: 失物 民警 服务台 服务窗口 留言
    zh: 失物招领 丢东西 东西丢 捡到 钱包 手机丢 遗失 落下了 捡了 拾到 丢了东西 招领 捡 丢钥匙 钥匙丢
    en: lost-found lost-property wallet lost-phone left-behind lost-key
    hints: 丢 丢了 lost
    pairs:
      - 丢 捡 不见了 lost found + 钥匙 钱包 手机 眼镜 背包 key wallet purse phone glasses bag
  - id: severe-weather
    offered_as: 避险 避难 暴雨
    zh: 暴雨 大雨 台风 寒潮 暴雪 下雪 地震 冰雹 极端天气 避难 避险 避难所 躲雨 避雨 疏散 转移 防汛 预警 安置点 大雪 下大雪 大风 刮大风 沙尘暴 雷雨 打雷
    en: shelter storm typhoon earthquake evacuation evacuate blizzard cold-wave heavy-rain extreme-weather thunderstorm snowstorm
    hints: 躲 天气 weather
    pairs:
      - 雪 暴雨 台风 洪水 + 躲 避
  - id: ice
    offered_as: 结冰 路坏
    zh: 结冰 路滑 积雪 扫雪 除雪
    en: icy ice snow
  - id: fire-training
    offered_as: 消防演练 用火用电
    zh: 演练 演习 逃生 用灭火器 灭火器怎么用 学灭火 消防知识 消防培训
    en: fire-drill use-extinguisher fire-safety

  # Disputes and law
  - id: neighbour-dispute
    offered_as: 调解 矛盾 纠纷
    zh: 调解 矛盾 纠纷 吵架 闹矛盾 闹别扭 闹翻 不和 争执 争吵 说和 劝架 评理 邻里关系 不讲理 楼上漏水 楼上太吵 邻居吵 邻居太吵 婆媳 两口子 夫妻 家庭矛盾 扯皮 协调 闹意见 起冲突 冲突 有过节 合不来 骂人 对骂 占我家 闹僵 闹纠纷 处不好 讲和 赶出来 儿媳 儿媳妇 媳妇 兄弟不和 闹不和 斗气 拌嘴 干仗 吵嘴 翻脸 说理 说道说道 中间人 和事佬 占楼道 不赔 邻里纠纷 吵起来 闹起来 打起来 不对付 闹掰 结仇 说不通 不讲道理 评评理 劝劝 劝一劝 说和说和 调和 调停 处不来 老吵
    en: dispute mediation mediate mediator quarrel argument argue conflict fight disagreement feud fell-out falling-out shouting yelling
    hints: 邻居 楼上 隔壁 楼下 neighbour neighbor upstairs
    pairs:
      - 楼上 楼下 隔壁 邻居 对门 儿媳 婆婆 儿子 物业 upstairs neighbour neighbor + 吵 闹 骂 漏水 占 矛盾 不讲理 noise noisy loud leak argue fight
  - id: legal-advice
    offered_as: 法律咨询 约律师 法律问题 律师 法律援助 法律服务
    zh: 律师 法律 打官司 官司 起诉 诉讼 告他 法院 法律援助 维权 合同 违约 赔偿 索赔 仲裁 欠钱 借钱 不还钱 欠债 借条 欠条 讨债 侵权 退款 假货 要不回来 欠的钱 赖账 不还 讨说法 判决 传票 被告 违法 合法 担保 协议 欠款 借出去 债务 信用卡 网贷 被坑 消费纠纷 法务 普法 诉状 状子 立案 应诉 上诉 强制执行 老赖 追债 要账 被起诉 律师函 签字画押 霸王条款 打不打得赢 告状子 要告 想告 告人 懂法的 问律师 犯不犯法 犯法 不还我钱 借钱不还 要不回 赖着不还 不给赔 不认账 是假的 买到假 假冒伪劣 不给退 不退钱 退不了钱 卷钱跑 法援
    en: lawyer legal law solicitor attorney sue court lawsuit contract compensation debt owes rights refund loan
    hints: 公证
  - id: family-law
    offered_as: 法律咨询 约律师 法律问题 律师 调解 法律援助
    zh: 离婚 遗嘱 遗产 继承 分家 财产 房产 过户 赡养 不养老人 抚养 抚养费 彩礼 监护 立遗嘱 不给生活费 不赡养 不管我 赶出来 不孝 争房子 分房子 房子留给 分遗产 遗赠 加名 婚前 探视 分居 前夫 前妻 争家产 写遗嘱 遗书 身后事 房子给谁 房子归谁 留给孙子 留给儿子 留给女儿 分房产 争遗产 养老费
    en: divorce inheritance inherit make-will write-will testament custody alimony will-writing
    pairs:
      - 儿子 女儿 儿女 子女 + 不养 不管 不给 赶我
  - id: wages
    offered_as: 欠薪 约律师 法律问题 法律咨询 劳动仲裁
    zh: 欠薪 工资 拖欠 讨薪 欠工资 不发工资 不给钱 扣钱 扣工资 克扣 工钱 加班费 辞退 开除 裁员 劳动合同 劳动仲裁 劳动纠纷 没发钱 没给钱 不结账 要工资 血汗钱 被炒 不交社保 工资没 压工资 不结工钱 跑路 试用期 赔偿金 无故开除 被辞 被裁 工资条 包工头 没发工资 不给工资 不给工钱 不开支 没开支 不结钱 不给结 拖着不给 欠我工钱 白干 炒鱿鱼 不签合同 没签合同 劳动监察 劳动局 农民工工资
    en: wage salary unpaid not-paid fired dismissed overtime employer boss labour labor severance sacked withheld back-pay
    hints: 老板
    pairs:
      - 老板 公司 单位 站长 工头 厂 平台 boss employer company + 钱 工资 欠 不给 不发 扣 pay paid owe money
  - id: tenancy
    offered_as: 法律咨询 约律师 法律问题 调解 法律援助
    zh: 房东 租客 房租 押金 不退押金 退租 涨租 租房 中介 二房东 租约 租房合同 合租 赶我走 不退租金 续租
    en: landlord tenant deposit lease eviction evict raise-rent rent-increase rent-dispute
    hints: rent
  - id: traffic-accident
    offered_as: 工伤 约律师 法律问题 法律咨询 紧急求助
    zh: 车祸 交通事故 撞车 被撞 撞了 撞人 剐蹭 追尾 肇事
    en: accident crash collision hit-car
    hints: 事故

  # Benefits
  - id: benefits
    offered_as: 问政策 看政策 讲政策 办事指南
    zh: 政策 补贴 补助 福利 待遇 能领 领钱 优惠 减免 惠民 符合条件 资格 政策咨询
    en: benefit policy subsidy allowance entitled eligible welfare
    pairs:
      - 啥 什么 有没有 能不能 + 补贴 补助 优惠 政策
  - id: health-insurance
    offered_as: 医保参保 医疗保险参保 医保报销 问政策 医保
    zh: 医保 医疗保险 职工医保 惠民保 医保局 医保余额 医保查询 查医保 医保政策 家庭共济 医保共济 统筹
    en: health-insurance medical-insurance
    hints: insurance
  - id: joining-health-insurance
    offered_as: 医保参保 医疗保险参保 居民医保 问政策 代办
    zh: 新农合 合作医疗 农合 居民医保 城乡医保 城镇医保 医保缴费 医保交 交医保 缴医保 买医保 办医保 医保断 医保参保 医保续费 一老一小 少儿医保 儿童医保 学生医保 宝宝医保 新生儿医保 医保停
    en: join-health-insurance pay-health-insurance
    pairs:
      - 医保 医疗保险 + 交 缴 参保 买 续 多少钱 孩子 小孩 宝宝 新生儿
  - id: medical-claims
    offered_as: 医保报销 问政策 代办 手工报销 零星报销
    zh: 报销 医药费 医疗费 住院费 看病贵 门诊报销 住院报销 医保报 自费 报多少 能报吗 能报不 给报吗 报不报 咋报销 报销比例 药费 二次报销 发票报销 大病保险 没刷医保 医保报销
    en: reimbursement reimburse medical-bill medical-costs claim copay
    pairs:
      - 看病 住院 医院 药费 手术 门诊 hospital medical doctor + 报 费用 花钱 花了 cost bill pay claim
  - id: chronic-illness
    offered_as: 慢特病 慢性病认定 特殊病 问政策
    zh: 慢病 门特 门慢 慢特病 特殊病 特病 慢病本 慢病卡 慢病证 慢性病卡 慢性病证 特殊门诊 两病 大病门诊 慢性病申请
    en: chronic-illness chronic-disease
    hints: 慢性病
    pairs:
      - 慢性病 高血压 糖尿病 透析 冠心病 + 报销 医保 申请 认定 补助 办
  - id: long-term-care
    offered_as: 长期护理保险 长护险 问政策
    zh: 长护险 长期护理 长照险 护理险 失能评估 失能补贴 护理保险 失能老人
    en: long-term-care
    hints: 失能 卧床 瘫痪 护理补贴
    pairs:
      - 卧床 瘫痪 失能 不能自理 + 补贴 补助 保险 政策 申请
  - id: medical-relief
    offered_as: 医疗救助 问政策 低保
    zh: 医疗救助 大病救助 大病 大病补助 大病补贴 重病 看不起病 没钱治 没钱看病 因病致贫 癌症
    en: medical-aid serious-illness
  - id: care-elsewhere
    offered_as: 异地 问政策
    zh: 异地 异地就医 异地报销 外地看病 外地住院 外地就医 外地报销 外省 跨省 备案 转诊 转院 老家医保 老家的医保 回老家看病 异地医保 医保备案 异地结算 异地看病 异地住院
    en: another-city another-province other-city other-province out-of-town elsewhere
    hints: 外地
    pairs:
      - 看病 住院 医保 报销 就医 hospital doctor insurance treatment + 外地 老家 那边 外省 北京 上海 别的城市 another other hometown
  - id: pension
    offered_as: 领养老金 养老金申领 退休金 问政策 代办
    zh: 养老金 退休金 退休 工龄 养老钱 领退休 退休手续 退休工资 退休年龄 延迟退休 退休证 养老金没到 老保 劳保 几岁退 领养老金 退休费 退休钱 养老费没到 涨养老金 交够 交满 十五年 办退休 提前退休 病退
    en: pension retirement retire
    pairs:
      - 退休 养老金 + 没到 没发 涨 查 领
  - id: social-insurance
    offered_as: 社保查询 灵活就业 养老保险参保 问政策 代办
    zh: 社保 五险 社会保险 社保局 社保咨询 五险一金
    en: social-security social-insurance
  - id: pension-scheme
    offered_as: 养老保险参保 灵活就业 问政策 代办
    zh: 养老保险 居民养老 农保 新农保 城乡养老 农村养老 交养老 缴养老 买养老
    en: pension-scheme pension-insurance
  - id: own-contributions
    offered_as: 灵活就业 养老保险参保 问政策 代办
    zh: 灵活就业 交社保 缴社保 买社保 社保缴费 断缴 补缴 社保断 自己交 个人交 自己缴 自费社保 续社保 社保补缴 自由职业 没单位 骑手社保
    en: self-employed freelance contributions
    pairs:
      - 社保 + 交 缴 断 续 自己 个人 辞职
  - id: insurance-records
    offered_as: 社保查询 参保证明 关系转移 问政策
    zh: 查社保 社保查询 社保证明 参保证明 缴费记录 缴费证明 社保记录 社保流水 社保清单 社保明细 缴费年限 社保转移 转社保 医保转移 转医保 交了几年 社保余额 社保合并
    en: insurance-record transfer-insurance
    pairs:
      - 社保 养老保险 + 查 转 证明 记录 打印 明细 几年
  - id: pension-check
    offered_as: 资格认证 养老认证 问政策 代办
    zh: 资格认证 认证 年审 人脸认证 生存认证 刷脸 刷脸认证 扫脸 养老认证 退休认证 社保认证 待遇认证 人脸识别 健在证明 生存证明 养老金停
    en: pension-check proof-life
    pairs:
      - 退休 退休金 养老金 社保 + 认证 年审 刷脸 年检
  - id: survivors-benefit
    offered_as: 丧葬补助 抚恤金 问政策
    zh: 丧葬费 抚恤金 丧葬补助 丧葬补贴 安葬费 遗属 遗属补助
    en: funeral-grant survivor-benefit
  - id: unemployment-benefit
    offered_as: 失业保险金 失业金 问政策
    zh: 失业金 失业保险 失业补助 失业补贴 失业救济 领失业
    en: unemployment-benefit unemployment-insurance
    hints: 失业 被裁 辞退 裁员
    pairs:
      - 失业 被裁 辞退 裁员 + 领 钱 补贴 补助
  - id: unemployed-register
    offered_as: 失业登记 就业困难 问政策
    zh: 失业登记 失业证 就业创业证 就业失业 就业登记 就业困难 4050 社保补贴 就业援助 就业补贴
    en: register-unemployed
    hints: 失业 下岗 没工作 unemployed
  - id: childcare-subsidy
    offered_as: 育儿补贴 生育津贴 问政策
    zh: 育儿补贴 育儿津贴 生育补贴 生娃补贴 养娃补贴 二胎补贴 三胎补贴 二孩补贴 三孩补贴 儿童补贴 奶粉钱 育儿金 生孩子补贴
    en: childcare-subsidy child-benefit baby-bonus
    pairs:
      - 孩子 宝宝 小孩 娃 二胎 三胎 生娃 生孩子 + 补贴 补助 津贴
  - id: maternity
    offered_as: 生育津贴 生育保险 问政策
    zh: 生育津贴 生育保险 生育险 生育报销 产假 产假工资 产检报销 生育金 陪产假
    en: maternity maternity-leave
    pairs:
      - 生孩子 生育 产检 分娩 + 报销 费用
  - id: only-child
    offered_as: 独生子女 计生 问政策 代办
    zh: 独生子女 独生子女证 独生子女费 光荣证 计划生育 计生 奖扶 特扶 失独家庭 独生证
    en: only-child one-child family-planning
  - id: veterans
    offered_as: 退役军人 优抚 问政策 代办
    zh: 退役军人 退伍 退役 军人 优抚 退伍军人 老兵 退伍证 退役证 军人优待 军属 烈属 光荣牌 复员 转业 当过兵 建档立卡
    en: veteran
    hints: 优待证 当兵 参军 征兵 兵役
  - id: housing-fund
    offered_as: 公积金 问政策
    zh: 公积金 住房公积金 提公积金 取公积金 公积金贷款
    en: housing-fund provident-fund
  - id: property-registration
    offered_as: 不动产 房产证 代办
    zh: 房产证 不动产 房本 产权证 房产过户 房屋过户 房子过户 房产登记 加名字
    en: title-deed property-certificate
    hints: 过户
  - id: old-age-allowance
    offered_as: 高龄津贴 问政策
    zh: 高龄 高龄补贴 高龄津贴 八十岁 九十岁 80岁 90岁 满八十 八十多 百岁 老人补贴 老年补贴 老人钱 老龄补贴 长寿金 敬老金 老年人补助 老人补助 八十了 九十了 八十周岁 八十五 过八十 上八十 老年津贴 高龄钱 尊老金 老龄津贴 长寿补贴 高龄金 高龄认证 老年人补贴 老人津贴 老人福利 老年人福利 养老补贴 80周岁
    en: old-age over-80 80-years senior-allowance elderly-allowance elderly-subsidy turned-80 over-eighty
    pairs:
      - 八十 九十 80 85 90 岁 老人 老年人 eighty elderly senior + 补贴 津贴 补助 领 钱 allowance money subsidy
  - id: hardship
    offered_as: 低保 最低生活保障 临时救助 问政策
    zh: 低保 困难 困难户 贫困 没钱 缺钱 穷 揭不开锅 过不下去 日子紧 没收入 收入低 低收入 救助 救济 特困 五保 生活费 吃不起 交不起 经济困难 困难补助 日子难 没钱吃饭 吃低保 负担不起 生活难 困难家庭 日子不好过 拮据 断了收入 生活困难 吃不上饭 没饭吃 低保户 边缘户 欠一屁股 没经济来源 手头紧 吃不饱 没钱花 没钱买米 活不下去 揭不开 家里困难 太穷 掏不起 拿不出钱 交不上 没有收入 没生活来源 困难补贴 低保证 最低生活保障 社会救助 困难救助 困难申请 帮扶 孤儿 困境儿童
    en: poor poverty low-income hardship no-money cant-afford cannot-afford financial dibao struggling income broke make-ends-meet
    hints: money
    pairs:
      - 日子 生活 家里 + 难过 紧巴 困难 过不 撑不
  - id: emergency-relief
    offered_as: 临时救助 问政策 低保
    zh: 临时救助 急用钱 救急 家里出事 突发困难 临时困难 临时补助 急难救助
    en: emergency-relief
  - id: disability
    offered_as: 残疾人证 残疾人两项 残疾 问政策 代办
    zh: 残疾 残疾人 残联 残障 盲人 聋哑 失明 聋人 肢残 智障 自闭症
    en: disability disabled blind autism
  - id: disability-card
    offered_as: 残疾人证 残疾证 代办 问政策
    zh: 残疾证 残疾人证 评残 残疾鉴定 残疾评定 伤残证 残疾等级 残疾证明
    en: disability-card disability-certificate
  - id: disability-allowances
    offered_as: 两项补贴 残疾人补贴 残疾人生活补贴 问政策 代办
    zh: 残疾补贴 两项补贴 残疾人补贴 残疾补助 残疾人补助 重残 护理补贴 残补 残疾金
    en: disability-allowance disability-benefit
    pairs:
      - 残疾 残疾人 残疾证 + 补贴 补助 领 钱 待遇
  - id: assistive-devices
    offered_as: 辅具 辅助器具 问政策
    zh: 助听器 辅具 假肢 辅助器具 残疾康复 康复训练 盲杖
    en: hearing-aid prosthetic
    pairs:
      - 轮椅 拐杖 + 申请 免费领 补贴
  - id: residence
    offered_as: 居住证申领 居住证办理 居住证 代办
    zh: 居住证 暂住证 居住卡 签注 居住证续 居住证到期 居住证过期 外地户口 积分入学
    en: residence-permit residency residence-card
    hints: 外地人
  - id: residence-registration
    offered_as: 居住登记 居住证 代办
    zh: 暂住 居住登记 暂住登记 外地人 外来人口 流动人口 刚搬来 新搬来 登记住址 租房登记 租房备案 租赁备案 出租屋登记 租客登记 人口登记 入住登记 新住户
    en: register-address migrant newcomer
    pairs:
      - 租房 租客 外地 搬来 + 登记 备案 报备
  - id: foreigners
    offered_as: 外国人
    zh: 外国人 外籍 境外 老外 住宿登记 居留许可
    en: foreigner foreign expat register-address police-registration temporary-residence
    hints: residence-permit register
    pairs:
      - register registration + address police
  - id: housing
    offered_as: 公租房 公共租赁 保障房 问政策
    zh: 公租房 廉租房 保障房 住房补贴 租房补贴 拆迁 危房 找房 经适房 人才房 安置房 申请房子 住不起 保租房 保障性住房 经济适用房 共有产权 人才公寓 没房住 住房困难 住房保障
    en: housing public-housing
  - id: school-places
    offered_as: 入学 上学 代办 问政策
    zh: 入学 上学 学区 转学 报名上学 上小学 学位 助学金 学费 上初中 幼升小 小升初 划片 随迁 借读 小学报名 学校报名 读小学 读书报名 一年级 对口小学 对口学校 招生
    en: enrol enroll enrolment school-place school-admission
    hints: school 小学
  - id: kindergarten
    offered_as: 幼儿园 托育 入学 代办 问政策
    zh: 幼儿园 入园 入托 托儿所 托班 公办园 学前班
    en: kindergarten nursery preschool
    hints: 托育
  - id: work-injury
    offered_as: 工伤 职业伤害 急救药箱
    zh: 工伤 职业伤害 职伤 摔伤 摔车 撞伤 骨折 受伤 送餐受伤 跑单受伤 送外卖摔 送餐摔 跑单摔 骑车摔 上班受伤 意外险 误工费 理赔 工伤认定 工伤赔偿 新职伤 劳动能力鉴定
    en: injury injured work-injury hurt-work hurt-delivering accident-delivering fell-off workers-compensation
    hints: 摔 hurt
    pairs:
      - 送餐 送外卖 跑单 送单 送快递 骑车 上班 干活 工作 delivering delivery work job riding shift + 摔 伤 撞 车祸 事故 hurt injured fell crash accident hit
  - id: funeral
    offered_as: 死亡证明 殡葬 丧葬 代办 问政策
    zh: 殡葬 丧事 火化 墓地 后事 去世 死亡证明 死亡 过世 销户 注销户口 户口注销 殡仪馆 人没了 办丧事 白事
    en: funeral burial cremation died death-certificate

  # Work and business
  - id: jobs
    offered_as: 岗位 找工作 招聘 求职 失业登记
    zh: 找工作 工作机会 求职 应聘 招聘 招工 岗位 就业 再就业 失业 下岗 没工作 没活 找活 活干 活儿 打工 零工 兼职 临时工 日结 挣钱 赚钱 找份工 换工作 简历 想上班 找事做 找点活 找个活 找份 找点事干 找事干 招人吗 有活 缺不缺人 上岗 钟点活 丢了工作 待业 打份工 贴补家用 找差事 谋生 糊口 招聘会 公益岗 找班上 有班上 零活 散工 小工 宝妈兼职 手工活 想干活 没班上 找个班 上个班 挣点钱 赚点钱 挣点零花 找点零工 干点活 干点啥 要人吗 招不招人 招保安 招保洁 当保安 当保洁 做保姆 换个活 转行 不想跑外卖 公益性岗位 招聘信息 招工信息
    en: job employment unemployed vacancy part-time hiring looking-work find-work career earn resume side-gig odd-jobs extra-money laid-off
    hints: 工作 上班 work
    pairs:
      - 找 想干 有没有 缺 looking find need want + 活 工作 事做 差事 work
      - 想 找 哪里 + 挣钱 上班 干活 打工 活儿
  - id: business
    offered_as: 营业执照 开店 助企 商户
    zh: 开店 创业 营业执照 执照 个体户 做生意 小生意 店铺 门面 商铺 铺面 摆摊 招人 缺人 招员工 招服务员 招厨师 雇人 人手 许可证 贷款 我的店 店里 企业 招两个 招个 招几个 招帮工 招店员 开张 办执照 开个店 摊位申请 开小卖部 开超市 摆个摊 小本生意 工商 注册公司 报税 卫生许可 招牌 转让 创业贷 小吃店 开小吃 开饭馆 早餐店 小店 开个小店 开家店 开间店 盘个店 创业补贴 创业贷款 个体工商户 食品经营
    en: business licence license open-shop hire recruit startup employees storefront entrepreneur
    hints: shop
    pairs:
      - 开 办 open start + 店 铺 公司 摊 饭馆 shop store restaurant cafe stall
      - 店 饭馆 公司 厂 shop restaurant + 招 缺人 雇 hire staff workers
      - 饭馆 饭店 店里 铺子 厂里 + 缺个 缺人 招个 少个 要招
  - id: training
    offered_as: 技能培训 培训 岗位 微课堂 直播间
    zh: 培训 学技术 学手艺 考证 技能培训 职业培训 免费培训 电工证 月嫂培训 就业培训 培训补贴
    en: training vocational
  - id: students
    offered_as: 年轻人 实践
    zh: 大学生 实习 社会实践 实践 年轻人 青年 暑期实践 毕业生
    en: internship intern student placement young-people youth
  - id: nightlife
    offered_as: 夜市 夜生活
    zh: 夜市 夜生活 夜宵 晚上去哪 晚上玩 夜校 文化宫 逛街 晚上好玩 晚上有啥 晚上有什么 下班后
    en: night-market nightlife evening

  # At the station
  - id: drinking-water
    offered_as: 饮水 喝水 瓶装水
    zh: 喝水 口渴 渴 口干 接水 打水 倒水 灌水 开水 热水 凉水 温水 冰水 饮水机 饮用水 矿泉水 纯净水 水杯 杯水 喝口水 水喝 泡茶 泡面 喝的 渴死 好渴 很渴 口好渴 讨口水 要杯水 加水 续水 白开水 喝点水 灌点水 接点水 接杯水 续杯 保温杯 水壶 凉白开 茶水 口干舌燥 嗓子干 嗓子冒烟 渴得 解渴 喝杯 直饮 喝口热的 喝点热的 水喝完 没水喝 灌满 灌壶 灌杯 装点水 装水 打点水 打开水 接开水 泡杯茶 冲咖啡 泡方便面 泡碗面 渴坏 讨杯水
    en: thirsty drink drinking-water water-bottle refill-bottle hot-water dispenser water-fountain hydrate parched fill-bottle fill-up-bottle boiling-water flask thermos
    hints: 水 喝 water
    pairs:
      - 水 water + 喝 接 灌 渴 杯 壶 凉的 热的 drink fill
      - fill refill + bottle flask cup mug
  - id: toilet
    offered_as: 厕所 洗手间 公厕
    zh: 厕所 上厕所 洗手间 卫生间 公厕 茅房 茅厕 解手 方便一下 尿急 内急 憋不住 小便 大便 撒尿 拉屎 洗手 洗脸 wc 尿尿 拉肚 蹲坑 上个厕所 想方便 去方便 大号 小号 解个手 洗把脸 擦把脸 如厕 蹲厕 憋尿 拉粑粑 上大号 茅坑 盥洗 洗个手 手纸 憋得慌想尿 想尿 要尿 撒泡尿 尿憋 憋坏 憋死 上茅房 解大手 解小手 方便方便 屙尿 屙屎 洗洗手 洗洗脸
    en: toilet restroom bathroom loo lavatory washroom pee wash-hands poo poop wee urinate gents ladies-room mens-room
    pairs:
      - 想 要 急着 哪里 哪儿 + 解手 撒尿 拉屎 方便一下
  - id: rest
    offered_as: 座位 休息 歇脚
    zh: 休息 歇脚 歇会 歇一会 歇歇 歇一下 坐会 坐一会 坐一下 坐坐 累 累了 好累 太累 困了 犯困 午休 午睡 打盹 眯一会 躺一会 躺会 躺椅 睡一会 睡觉 等单 椅子 腿酸 乏了 累死 累坏 跑累 走累 歇口气 喘口气 缓一缓 缓缓 坐下 趴一会 歇息 落脚 小睡 好困 太困 待一会 待会 待着 过夜 有地方待 歇歇脚 坐一坐 歇一歇 靠一会 打个盹 眯会 躺下 腿软 站不住 累瘫 疲惫 疲劳 没单 歇腿 歇个脚 歇会儿 歇一阵 眯一觉 眯一下 睡个觉 睡一觉 睡会 打瞌睡 瞌睡 困死 困得 累得 累趴 累惨 腿都软 躺一下 躺躺 趴会 坐会儿 坐着等 等单子 喘口 跑了一天
    en: rest sit seat tired nap take-break lie-down chair relax exhausted weary recliner sleepy worn-out knackered put-feet-up
    hints: 歇 坐 break
    pairs:
      - 找 想 能 somewhere place + 坐 歇 躺 睡 眯 sit sleep
      - 累 困 乏 tired + 坐 歇 躺 睡 眯 趴
  - id: phone-charging
    offered_as: 手机充电 充电宝
    zh: 手机没电 手机快没电 手机充电 充手机 充电 充电器 充电线 数据线 充电宝 电量 快没电 没电 关机 充个电 移动电源 手机要关机 快关机 没电关机 电不够 充会电 充下电 苹果线 安卓线 快充 手机没有电 电快没 没多少电 一格电 百分之一 电量低 要没电 自动关机 充一下电 充点电 借根线 借个充电 插一下手机 找插座 找个插座
    en: charge-phone phone-battery phone-dead phone-died phone-dying charger cable powerbank power-bank low-battery usb lightning-cable type-c battery-low out-of-battery
    hints: 手机 电 charge battery phone
    pairs:
      - 手机 phone mobile + 电 充 charge battery dead dying power
  - id: scooter-battery
    offered_as: 换电柜 换电站 电动车充电 充电桩
    zh: 换电 换电池 换电瓶 电瓶 电池 电动车没电 电瓶车没电 电车没电 车没电 车子没电 车快没电 电动车充电 电瓶车充电 车充电 充电桩 充电柜 续航 电摩 电驴没电 换电站 换电柜 锂电 跑不远 换块电 换个电 换组电 骑不动 车没劲 电瓶亏 电瓶没电 电池没电 电瓶不行 小电驴 满电 推着走 半路没电
    en: battery-swap swap-battery ebike-battery e-bike-battery scooter-battery charge-scooter charge-ebike charge-e-bike charge-bike moped
    hints: 电动车 电瓶车 ebike e-bike scooter battery
    pairs:
      - 电动车 电瓶车 电车 车子 电驴 ebike e-bike scooter bike + 没电 充电 电池 跑不动 battery charge dead
      - 电瓶 电池 + 没电 不行 亏 跑不动 充
  - id: charging-points
    offered_as: 电动车充电 充电桩 这些事问物业
    zh: 装充电桩 充电车棚 小区充电
    en: charging-point
    pairs:
      - 电动车 电瓶车 汽车 + 哪充 哪里充 哪儿充 充电桩
  - id: flat-tyre
    offered_as: 打气筒 充气筒 修车
    zh: 打气 充气 气筒 没气 车胎 轮胎 胎没气 瘪 爆胎 扎胎 补胎 漏气 胎压 亏气 气不足 胎瘪 车带 内胎 气门 气泵 轮子没气 打点气 加气 胎软 车胎软 轱辘 轱辘瘪 后胎 前胎 后轮 前轮 打个气 打下气 充个气 补点气 气不够 慢撒气 跑气 扎了钉子
    en: tyre tire flat-tyre flat-tire puncture pump inflate soft-tyre air-pump
    hints: 胎 自行车 bike bicycle
    pairs:
      - 车 轮胎 轮子 bike bicycle scooter wheel + 气 瘪 胎 flat air
      - wheel tyre tire 轮子 轮胎 车胎 + soft low flat 软 没气 扎
  - id: vehicle-repair
    offered_as: 修车 打气筒 充气筒 工具箱
    zh: 修车 车坏 车子坏 电动车坏 电瓶车坏 自行车坏 修电动车 修自行车 刹车 链条 掉链子 补胎 爆胎 扎胎 后座 车灯 车把 挡泥板 脚撑 刹不住 车闸 车链 车座 后视镜 脚蹬 车轮 车铃 修车铺 车子响
    en: bike-repair fix-bike repair-bike fix-scooter scooter-broke bike-broke brake chain mechanic pedal
  - id: tools
    offered_as: 工具箱 工具
    zh: 工具 借工具 螺丝刀 改锥 起子 扳手 锤子 榔头 钳子 卷尺 尺子 螺丝 钉子 老虎钳 尖嘴钳 钢丝钳 管钳 内六角 十字起 活动扳手 锯子 手电 手电筒 电笔 胶带 胶布 剪刀 美工刀 铁锤 拧螺丝 家伙什 紧螺丝 螺丝松 紧一紧 拧一下 拧紧 套筒 钢锯 借把锤 电锯 铁锹 铲子 胶枪 万用表
    en: tool toolkit screwdriver wrench spanner hammer pliers tape-measure allen-key torch flashlight shovel
    pairs:
      - 借 borrow + 钳 锤 刀 锯 尺 扳
      - borrow 借 用一下 + 扳手 钳子 改锥 锤子
  - id: ladder
    offered_as: 梯子 人字梯
    zh: 梯子 人字梯 借梯子
    en: ladder stepladder
  - id: electric-drill
    offered_as: 电钻
    zh: 电钻 手电钻 冲击钻 借电钻
    en: drill borrow-drill electric-drill power-drill
  - id: heat-food
    offered_as: 微波炉 热饭
    zh: 热饭 热菜 热一下 热一热 加热 饭凉 饭冷 菜凉 冷饭 微波炉 带饭 带的饭 饭盒 便当 热盒饭 热午饭 热热 热个饭 热下饭 温一下 凉了 打热 转一下 叮一下 热个菜 热包子 热牛奶 热剩饭 饭菜凉 冷掉 饭冷了 饭都凉 凉透 冰凉的饭 热口饭 口热饭 热乎饭 热一哈 打一下饭 热个馒头 热馒头 热个盒饭 热便当 温温
    en: microwave reheat heat-food heat-lunch heat-up warm-food warm-lunch warm-up-lunch warm-up-food heat-meal leftovers
    hints: 饭 lunch food
    pairs:
      - 饭 菜 盒饭 便当 包子 午餐 food lunch meal dinner + 热 凉 冷 温 heat warm cold
      - noodles rice soup sandwich bento 面条 馒头 饺子 剩菜 汤 粥 + warm heat reheat 热 凉了 冷了
  - id: fridge
    offered_as: 冰箱
    zh: 冷藏 冰镇 保鲜 放饭 存饭 放冰箱 饭放 冰一下 怕坏 馊 饭盒放 冻一下 冰饮料 放凉 冰一冰 冰冰 冰着 冻起来 冷冻 放不坏 会坏
    en: refrigerator refrigerate keep-cold store-food store-lunch chill keep-cool keep-fresh
    pairs:
      - 饭 菜 西瓜 饮料 水果 牛奶 胰岛素 lunch drinks + 冰 冷藏 怕坏 馊 fridge chill
  - id: too-hot
    offered_as: 空调 乘凉 纳凉 瓶装水
    zh: 太热 好热 天热 热死 很热 乘凉 纳凉 凉快 避暑 吹空调 降温 高温 防暑 解暑 太晒 热得 闷热 晒死 晒得 一身汗 满头汗 吹风扇 冷气 凉快凉快 三伏 阴凉 热坏 热晕 热得慌 热得受不了 太阳太毒 太阳晒 汗流浃背 吹吹风 吹会空调 蹭空调 凉快会 凉一凉 消暑 躲太阳
    en: cool-down cool-off aircon air-conditioning heatwave hot-outside sweltering shade boiling-hot scorching
    hints: hot
    pairs:
      - 外面 天 太阳 outside + 热 晒 闷 hot
  - id: too-cold
    offered_as: 取暖 暖贴 手套 姜茶
    zh: 太冷 好冷 天冷 冷死 很冷 冻死 冻僵 取暖 暖和 暖暖 保暖 防寒 御寒 烤火 姜茶 暖宝宝 暖贴 脚冷 冻脚 暖一暖 暖身 避寒 避风 冻得 冷得 冻坏 冻得慌 冷飕飕 暖一下 暖和暖和 打哆嗦 发抖 热乎 暖风 围巾 护膝 耳罩 冻透 冻木 冻麻 冷得慌 冷得受不了 暖和会 暖暖身 暖会 烤烤火 风太大 躲风 寒风 冻得发抖 发热贴 自发热
    en: warm-up keep-warm get-warm freezing feel-cold cold-outside warmer heat-pack ginger-tea frozen chilly shivering scarf
    hints: 冷 冻 cold warm
    pairs:
      - 外面 天 风 outside + 冷 冻 cold
  - id: cold-hands
    offered_as: 手套 暖贴
    zh: 手套 手冷 冻手 手冻 暖手 冻疮 手冻僵 手冻麻 手僵 手冰凉 手都冻 手指冻 手凉 棉手套 暖暖手
    en: gloves mittens cold-hands hands-cold hands-freezing hand-warmer frozen-hands hands-frozen frozen-fingers
    pairs:
      - 手 hands fingers + 冷 冻 凉 cold freezing numb
  - id: rain
    offered_as: 雨伞 雨衣 雨具
    zh: 下雨 雨伞 伞 借伞 没带伞 忘带伞 雨衣 雨披 雨具 淋雨 淋湿 雨天 遮阳伞 大雨 淋透 淋着 雨太大 雨下 没雨具 挡雨 下大雨 雨好大 落雨 没伞 打伞 雨鞋 鞋套 防雨 阵雨 下起雨 突然下雨 雨不停 下暴雨 被雨淋 浇透 浇湿 遮雨 借把伞 借件雨衣 落汤鸡 掉雨点
    en: rain raining umbrella raincoat poncho pouring downpour drizzle brolly caught-rain
    hints: 雨
    pairs:
      - 雨 rain + 没带 借 淋 挡 遮
  - id: wet-clothes
    offered_as: 雨具架 烘干
    zh: 湿雨衣 晾雨衣 挂雨衣 放雨衣 雨衣湿 衣服湿 湿透 晾干 烘干 放伞 淋透 淋湿 湿了 湿衣服 滴水的雨衣
    en: wet soaked dry-clothes hang-raincoat drenched
    hints: 湿
    pairs:
      - 衣服 雨衣 裤子 袜子 + 湿 晾 烘
  - id: masks
    offered_as: 口罩
    zh: 口罩 雾霾
    en: mask facemask face-mask cover-face
  - id: baby-care
    offered_as: 母婴 哺乳
    zh: 喂奶 哺乳 母乳 换尿布 尿布 尿不湿 冲奶粉 奶粉 婴儿 母婴 吸奶 宝宝饿 奶瓶 温奶 热奶 换纸尿裤 喂宝宝 挤奶 奶娃 给孩子喂奶 给娃喂奶 吃奶 喂个奶 换尿片 尿片 换个尿布 泡奶 冲奶 宝宝拉了 娃拉了
    en: breastfeed breastfeeding nappy diaper baby feed-baby formula changing-table pram nursing-room
    hints: 宝宝
  - id: wheelchair
    offered_as: 轮椅 拐杖
    zh: 轮椅 走不了路 不能走路 走不了 推老人 代步 推着去 推我妈 推我爸 推着出门 推出去 坐的推车 带轮的椅子
    en: wheelchair cant-walk cannot-walk
    hints: 走不动 腿脚
    pairs:
      - 借 推 borrow + 轮椅 老人 wheelchair
  - id: walking-aid
    offered_as: 拐杖 助行 轮椅
    zh: 拐杖 拐棍 手杖 拄拐 双拐 助行器 崴脚 脚崴 脚扭 腿骨折 腿摔 走路不稳 瘸 腿伤 脚伤 打石膏 石膏 拄的 拄着 腋拐 四脚拐 手拐 助步器 拄个棍 拄棍 借副拐 借根拐 架拐 扭了脚 脚扭伤 脚脖子 一瘸一拐 腿瘸 脚不能沾地
    en: crutch cane walking-stick walker sprained-ankle broken-leg twisted-ankle zimmer
    pairs:
      - 走路 walking + 费劲 困难 不稳 吃力 trouble difficulty unsteady
      - 脚 腿 ankle leg foot + 崴 扭 骨折 打石膏 sprained broken
  - id: wifi
    offered_as: wifi 无线网
    zh: wifi 无线网 上网 网络 蹭网 流量 无线密码 网密码 连网 联网 热点 没网 无线 无线网络 网络密码 上个网 连个网 蹭个网 连无线
    en: wifi wi-fi internet hotspot wifi-password wireless
  - id: storage
    offered_as: 寄存 储物
    zh: 存包 存东西 放东西 储物柜 行李 存行李 寄存行李 行李寄存 寄存柜 存包柜 寄存柜子 存个包 放行李 放个包 存箱子 放箱子 行李箱 寄放行李 存一下包 存放
    en: storage store-luggage leave-luggage luggage-storage left-luggage store-bag leave-bag store-suitcase luggage-locker locker-luggage bag-locker store-stuff leave-suitcase
    pairs:
      - 行李 箱子 背包 luggage suitcase backpack + 存 寄存 柜子 放一下 放这 locker store leave keep
  - id: borrowing
    offered_as: 借东西 借用
    zh: 借东西 借用 能借 归还 还回去
    en: borrow lend loan
    hints: 借
  - id: handouts
    offered_as: 慰问品 领东西 物资
    zh: 慰问品 慰问 礼包 礼品 免费领 领东西 发东西 物资 米面油 送温暖 年货 过冬
    en: handout free-stuff gift care-package hamper giveaway
    hints: 领
  - id: station-facilities
    offered_as: 驿站设施 歇脚处 暖新驿家
    zh: 设施 驿站有什么
    en: facilities amenities
    hints: 驿站
  - id: station-repair
    offered_as: 驿站的东西坏
    zh: 饮水机坏 饮水机不出水 饮水机没水 微波炉坏 微波炉不热 机器坏 充电口坏 驿站坏 设备坏 柜子打不开 打印机没纸 不出小票 换电柜坏 不出水 饮水机不 微波炉不 充电口不 充不进 充不上电 纸杯 杯子没 没杯子 一次性杯子 厕纸没 没厕纸 不出热水
    en: dispenser-broken microwave-broken broken-microwave machine-broken kiosk-broken equipment out-of-order paper-cups no-cups
    hints: 坏了 broken
    pairs:
      - 驿站 站里 这里 你们 饮水机 微波炉 充电口 station here dispenser + 坏 不能用 用不了 不好使 没反应 broken working
      - 饮水机 微波炉 换电柜 充电口 + 不出 不热 不转 不亮 打不开 漏水 卡住
  - id: rider-stop
    offered_as: 歇脚处 暖新驿家 小哥驿站 骑手
    zh: 骑手 外卖员 快递员 外卖小哥 快递小哥 小哥 送外卖 跑单 环卫工 网约车 司机
    en: rider courier delivery-driver delivery
    hints: 外卖 送餐
  - id: rider-concerns
    offered_as: 骑手有话说 骑手茶话会
    zh: 不让进 不让骑手进 保安不让 保安拦 门卫 进不去小区 进不了小区 超时 罚款 差评 派单 平台 封号 申诉 单价 骑手意见 骑手建议 取餐 外卖柜 外卖被偷 被投诉 被罚 扣款 被扣钱 不给进 拦着 拦住 不让骑 不让送 门难进 送不进去 送不进 进不了门 不让电动车进 只能步行 不给上楼 不让上楼 恶意差评 配送费 站点 考核 等餐 出餐慢 丢餐 不让我进 不放行 不叫进 不许进 门禁太严 被保安 保安骂 保安凶 乱扣钱 乱罚 超时扣 超时罚 单价低 单子少 商家出餐 顾客骂 没处停车
    en: guard wont-let platform fined penalty bad-review late-delivery rating dispatch gate-guard
    hints: 保安 骑手 rider
    pairs:
      - 保安 门卫 物业 小区 guard security + 不让 拦 不给进 不准 let allow
      - 平台 系统 顾客 商家 app customer + 扣 罚 差评 投诉 封 骂
  - id: directions
    offered_as: 地图 问路
    zh: 地图 问路 迷路 怎么走 路线 导航 几号楼 号楼 几栋 哪栋 楼号 楼栋 单元 找不到楼 哪个门 大门 东门 西门 南门 北门 后门 入口 出口 平面图 位置 几单元 哪个楼 哪栋楼 找楼 找不到路 找不着 不认路 从哪进 从哪个门 怎么去 门在哪 小区图 咋走 往哪走 在哪栋 哪一栋 哪个口 门牌 绕晕 找地址 方位 导览 侧门 小门 几号门 几座 哪一幢 几幢 号院 哪条路 怎么进 找不见 找不着门 找不到门 转晕 转向 送错楼 楼在哪 单元在哪
    en: map directions gate entrance which-building building-number find-building block navigate where-building which-way layout im-lost
    hints: 找不到
    pairs:
      - 找 怎么走 在哪 哪边 where find + 楼 栋 门 building block
  - id: parking
    offered_as: 停车 停哪里 这些事问物业
    zh: 停车 停哪 车停 停车场 停车位 停车点 放车 停电动车 车放哪 取餐架 外卖架 放外卖 外卖放 哪能停 停哪儿 贴条
    en: park parking park-scooter park-bike
    hints: 车位
  - id: nearby
    offered_as: 附近有什么 地图
    zh: 附近 周边 周围 便利店 小卖部 小卖铺 小商店 商店 杂货店 烟酒店 水果店 五金店 公园 商场 附近哪
    en: nearby neighbourhood corner-shop convenience-store
    hints: 公交 公交站 地铁 车站 银行 取钱 取款机 加油站 地铁站 bus-stop bus subway metro bank atm

  # Children
  - id: child-minding
    offered_as: 帮看孩子 看一会儿孩子 托管
    zh: 看孩子 带孩子 带娃 看娃 看小孩 带小孩 照看孩子 照顾孩子 孩子没人 娃没人 小孩没人 没人带 没人看 临时看 看一会 托儿 托育 临时托 看孙子 带孙子 放一会 看会孩子 看下孩子 帮带 代看 寄放 临时有事 照看 没空带 顾不上孩子 看会娃 带会娃 看下娃 帮忙带 没人照看 临托 托一会 托个孩子 看宝宝 带宝宝 看外孙 带外孙 孩子放哪 娃放哪 看一下孩子 看一下娃 看俩小时 看两小时 带半天 看半天 没人管孩子 孩子没处放 搭把手看 哄娃 帮看娃
    en: babysit babysitter babysitting childcare daycare nanny watch-kid watch-child mind-child look-after-child look-after-kid watch-son watch-daughter creche
    hints: 孩子 小孩 娃 child kid son daughter
    pairs:
      - 孩子 小孩 娃 宝宝 孙子 孙女 儿子 女儿 child kid son daughter children baby toddler + 没人 帮忙看 帮我看 照看 看一下 看一会 看着 托 watch mind look-after
  - id: after-school
    offered_as: 四点半 课后 放学 托管
    zh: 放学 放学后 课后 晚托 作业 写作业 辅导作业 功课 没人接 接孩子 接送 下班晚 小饭桌 托管 小学生 来不及接 没空接 接不了 放学早 四点半 下课 放学没人 做作业 接娃 放学没地方 课后班 延时服务 晚辅 看作业 盯作业 午托 三点半 放了学 下了学 下学 放学去哪 没人辅导 没人看作业 没人管作业 下班前 接不上 接孙子 接孙女
    en: after-school homework pick-up-school school-ends
    hints: 孩子 child kid
  - id: holiday-care
    offered_as: 假期托管 暑假 寒假
    zh: 暑假 寒假 假期 放假 暑期 寒暑假 夏令营 冬令营 暑托 托管班 放暑假 放寒假 假期班 假期没人 暑假班 寒假班
    en: summer-holiday winter-holiday school-holiday vacation summer-camp summer winter-break
    hints: 孩子 holiday
  - id: tutoring
    offered_as: 家教 四点半 护苗
    zh: 家教 补课 补习 辅导 成绩
    en: tutor tutoring
  - id: child-play
    offered_as: 去哪儿玩 儿童之家 亲子 游乐 预约活动
    zh: 遛娃 溜娃 孩子玩 小孩玩 带娃玩 带孩子玩 娃玩 去哪玩 哪里玩 游乐 游乐场 滑梯 玩具 积木 绘本 儿童乐园 亲子 亲子活动 儿童活动 孩子活动 早教 小朋友 放电 撒欢 玩耍 玩的地方 带孩子去哪 带娃去哪 小孩活动 秋千 沙坑 淘气堡 儿童区 讲故事 故事会 陪娃 哄孩子 带娃干 带孩子干 娃去哪 孩子去哪
    en: playground play toy playroom toddler kids-activities children-activities family-activities picture-book swing slide storytime playgroup
    hints: 玩 孩子 儿童 周末 kid child children
    pairs:
      - 孩子 小孩 娃 宝宝 孙子 孙女 child kids children toddler + 玩 去哪 活动 周末 好玩 play activities fun weekend
      - 带娃 带孩子 带孙子 + 周末 去哪 干点啥 干啥 逛 转转
  - id: crafts
    offered_as: 手工 黏土 年画
    zh: 手工 做手工 黏土 粘土 橡皮泥 捏泥 彩泥 陶艺 剪纸 折纸 编织 织毛衣 diy
    en: craft clay pottery handicraft origami knitting
  - id: nature
    offered_as: 自然 养花 园艺
    zh: 自然 植物 种菜 种花 养花 花草 园艺 昆虫 科普 多肉
    en: nature plant gardening garden flower insect

  # Learning and leisure
  - id: reading
    offered_as: 书院 图书 阅读 文化站
    zh: 看书 借书 还书 读书 图书 图书馆 图书室 阅览室 书屋 小说 杂志 报纸 看报 阅读 自习 自习室 本书 安静的地方 复习 书到期 续借 图书到期 借阅 看看书 书吧 书房 书架 借本 故事书 连环画 读书会 温书 备考 上自习 找本书 借两本 闲书 武侠 名著 看会书 看报纸 读报纸 漫画 童书 安静看 安静学习 学习的地方
    en: library read reading novel magazine newspaper borrow-book return-book books study quiet-place overdue
    hints: 书
    pairs:
      - 书 books + 借 看 读 还 找
  - id: senior-classes
    offered_as: 老年大学 上课 预约活动
    zh: 老年大学 老年课 老年班 老年人上课 兴趣班 学点东西 学东西 退休生活 退休没事 老年活动 老年人活动 课程 学拍照 摄影 学摄影 老有所学 上大学 退休后 学点啥 老年学校 老年课堂 活到老 报个班 报班 学门
    en: senior-class senior-university elderly-class course lessons hobby photography lifelong evening-class
    hints: 学 上课 class learn 学英语 学外语 learn-english learn-chinese
    pairs:
      - 老人 老年人 老年 退休 seniors elderly retired + 学 课 班 活动 class learn activities
  - id: talks
    offered_as: 微课堂 讲座 预约活动
    zh: 讲座 听课 讲课 宣讲 知识 健康讲座 养生
    en: lecture seminar workshop
  - id: calligraphy
    offered_as: 书法 书画 年画 文化站
    zh: 书法 毛笔 毛笔字 练字 写字 写大字 硬笔 春联 对联 书画 国画 画画 绘画 美术 楷书 行书 隶书 字帖 水墨 山水画 素描 水彩 学画 写福字 练练字 写写字 写毛笔 写对子 练书法 篆书 草书 临帖 工笔 画花鸟 学国画
    en: calligraphy brush painting drawing handwriting sketch watercolour
    hints: art
  - id: singing
    offered_as: 合唱 唱歌 文化站
    zh: 唱歌 合唱 合唱团 学唱 声乐 歌咏 红歌 练歌 爱唱 唱唱歌 歌友 练嗓 学声乐 唱两句 歌唱 唱唱 吼两嗓 吼几嗓 亮嗓 老歌 民歌 大合唱 歌队 练嗓子 练练嗓子 开嗓 喊嗓
    en: sing singing choir chorus song
    hints: 唱 歌 音乐 music 卡拉ok k歌 karaoke
  - id: opera
    offered_as: 戏曲 豫剧 戏台 文化站
    zh: 戏曲 唱戏 听戏 看戏 京剧 豫剧 越剧 黄梅戏 曲剧 秦腔 评剧 昆曲 票友 戏迷 梆子 唱两段 唱一段 听听戏 哼两句 老戏 折子戏 花旦 老生 坠子 二人转 花鼓戏 川剧 粤剧 吊嗓
    en: opera peking-opera
    hints: 戏
  - id: dancing
    offered_as: 舞蹈 跳舞 秧歌 文化站
    zh: 跳舞 舞蹈 广场舞 交谊舞 民族舞 学舞 练舞 街舞 健身操 跳操 扭秧歌 秧歌 腰鼓 跳跳舞 舞队 形体 拉丁 旗袍舞 扇子舞 坝坝舞 跳个舞 扭一扭 扭扭 跳两步 交际舞 水兵舞 鬼步舞 舞伴 健美操
    en: dance dancing ballroom square-dance zumba
    hints: 舞
  - id: tai-chi
    offered_as: 太极 文化站
    zh: 太极 太极拳 打太极 打拳 八段锦 气功 武术 晨练 太极剑
    en: taichi tai-chi taiji qigong martial-arts kung-fu
  - id: instruments
    offered_as: 器乐 乐器 排练厅
    zh: 乐器 二胡 笛子 电子琴 钢琴 古筝 葫芦丝 吉他 弹琴 练琴 拉琴 乐队 萨克斯 琵琶 唢呐 手风琴 口琴 小提琴 打鼓 非洲鼓 民乐 吹拉弹
    en: instrument band piano guitar flute erhu violin drum
    hints: music
  - id: stage-arts
    offered_as: 朗诵 快板
    zh: 朗诵 诗歌 念诗 快板 相声 曲艺 诵读 三句半 小品 说书
    en: poetry recital
  - id: modelling
    offered_as: 模特
    zh: 模特 走秀 旗袍 台步 猫步 走猫步 时装
    en: catwalk modelling fashion-show
  - id: exercise
    offered_as: 健身 锻炼 运动 太极 文化站
    zh: 健身 锻炼 运动 跑步 跑步机 减肥 撸铁 哑铃 活动筋骨 体育 健步 散步 走路锻炼 拉伸 踢毽子 跳绳 单杠 练练身体 练肌肉 举铁 练力量 力量训练 器械 杠铃 动感单车 出出汗 减肚子 活动活动 动一动 强身 练练身子
    en: gym exercise workout work-out fitness sport treadmill weights jogging lift-weights get-fit keep-fit lose-weight
    hints: 瑜伽 乒乓球 羽毛球 篮球 打球 游泳 门球 台球 yoga ping-pong table-tennis badminton pilates
  - id: board-games
    offered_as: 棋牌 下棋 会客厅
    zh: 下棋 象棋 围棋 棋友 杀两盘 下两盘 五子棋 跳棋
    en: chess board-game checkers
    hints: 打牌 扑克 麻将 斗地主 掼蛋 桥牌 搓麻 棋牌 mahjong cards poker
  - id: shows
    offered_as: 看演出 戏台 演出 邻居节 预约活动
    zh: 演出 看演出 表演 节目 晚会 联欢 文艺演出 热闹 音乐会
    en: show performance concert entertainment
    hints: 看电影 电影 movie film
  - id: festivals
    offered_as: 过节 邻居节 过大年 预约活动
    zh: 过节 节日 过年 春节 元宵 端午 中秋 重阳 国庆 元旦 包饺子 包粽子 庙会 年画
    en: festival new-year spring-festival mid-autumn celebration
  - id: markets
    offered_as: 大集 邻居节 夜市
    zh: 赶集 集市 大集 市集 义卖 跳蚤市场 摊位 二手 闲置交换
    en: market fair bazaar flea stall second-hand
  - id: making-friends
    offered_as: 邻居节 邻里一起 预约活动
    zh: 交朋友 认识邻居 认识人 交友 找伴 社交 认识朋友 结识 搭子 联谊
    en: make-friends meet-people meet-neighbours meet-neighbors socialise
    hints: 相亲 找对象 找老伴 dating
  - id: events
    offered_as: 预约活动
    zh: 有什么活动 有啥活动 参加活动 活动报名 报名活动 周末活动 最近活动 社区活动 好玩的 有啥玩的 本周活动 这周活动 今天活动 本月活动 活动通知 活动时间 活动预告 文体活动 文艺活动 节日活动 公益活动 公益课 免费课程 活动日历
    en: events
    hints: 活动 报名
  - id: invite-performers
    offered_as: 请文艺队 请志愿队
    zh: 请人演出 请人表演 请演出 来演出 来表演 请队伍 请人讲课 请戏班 请人来唱 来唱一场 请来演 来演一场 演一场 请剧团
    en: invite book-performers book-show
    hints: 邀请
    pairs:
      - 请 + 来唱 来演 来跳 戏班 到我们院
  - id: livestream
    offered_as: 直播间 直播
    zh: 直播 看直播 回放 带货 录视频 拍视频 短视频 录音 录播 主播 开播 开个播 卖货 做直播 当网红 拍抖音
    en: livestream live-stream streaming broadcast replay record-video podcast go-live
    hints: video

  # Rooms
  - id: room-hire
    offered_as: 共享空间 会议室 会客厅 教室 借场地
    zh: 场地 借场地 租场地 订场地 活动室 借房间 订房间 找个房间 包间 办活动 搞活动 借个地方 借间屋 借个屋 用场地 用个房间 包场 多功能厅 场馆 空屋子
    en: activity-room venue book-room rent-room reserve-room hire-room space function-room
    hints: 房间 room
    pairs:
      - 借 租 订 找 约 book rent reserve + 场地 房间 屋子 间房 room hall
      - 地方 屋子 房间 + 聚 开会 排练 办活动
  - id: meeting-room
    offered_as: 会议室 会客厅 教室
    zh: 开会 会议 会议室 投影 投影仪 洽谈 谈事 面试 办公 开个会 碰头会 小组会 谈生意 谈业务 见客户
    en: meeting conference projector presentation
  - id: gathering
    offered_as: 共享厨房 会客厅 共享空间
    zh: 聚会 聚餐 生日 过生日 请客 招待 待客 会客 家宴 同学会 喝茶 生日会 满月 寿宴 过寿 老友 战友 茶话 派对 团建 聚一聚 聚聚 办生日 摆两桌 老同学 老同事 亲戚来 来客人 招待客人 坐一起
    en: party birthday gathering get-together guests reunion
  - id: kitchen
    offered_as: 厨房
    zh: 厨房 做饭 做菜 炒菜 烘焙 烤箱 包饺子 烹饪 下厨 蒸馒头 做蛋糕 借厨房 借灶 烧菜 煮饭 做顿饭 包顿饺子 炒两个菜 炖汤 煲汤 熬汤 借个灶 用灶 烤饼干 烤面包
    en: kitchen cook cooking bake baking oven dumplings
  - id: rehearsal
    offered_as: 排练厅 舞蹈室 排练
    zh: 排练 彩排 排节目 练节目 练功房 练舞 练歌
    en: rehearse rehearsal practise practice
  - id: classroom
    offered_as: 教室
    zh: 教室 白板 培训场地 上课的地方 讲课的地方
    en: classroom whiteboard teach

  # Taking part
  - id: volunteering
    offered_as: 当志愿者 我能帮忙 我有特长 志愿者 入队 志愿
    zh: 志愿者 志愿 义工 做志愿 当志愿者 做公益 公益 做好事 做贡献 出份力 出点力 发挥余热 想帮忙 帮助别人 帮别人 特长 我会修 我会理发 手艺 献爱心 找点事做 闲着 闲不住 帮得上 能帮上 想出力 服务社区 做点贡献 义务 我是医生 我是老师 我是护士 我是电工 想教 可以教 愿意教 义务教 当义工 做义工 志愿活动 志愿服务 尽点力 做点好事 回馈 奉献 热心 报名志愿 红马甲 帮帮别人 帮帮大家 做点啥贡献 搭把力 尽份心 余热 想做点事 为大家 为社区 给社区帮忙 不要钱帮 免费帮 帮老人 会修东西 志愿者报名 志愿者注册
    en: volunteer volunteering help-others help-out give-back offer-skills teach lend-hand pitch-in
    hints: skill
    pairs:
      - 我会 我能 我想 愿意 退休 有空 want can like + 帮帮 帮别人 帮大家 帮邻居 帮老人 服务大家 出力 做点事 others community
  - id: volunteer-hours
    offered_as: 志愿时长 时长证明 入队
    zh: 时长 志愿时长 服务时长 志愿证明 实践证明 志愿证书 加入队伍 入队 加入 实践章 实践表 实践活动 志愿章
    en: volunteer-hours volunteer-certificate join-team service-hours
    hints: join
    pairs:
      - 实践 志愿 + 盖章 证明 章 学分 学时
  - id: teams
    offered_as: 谁在帮忙 队伍
    zh: 队伍 社团 团队 志愿队 文艺队 俱乐部
    en: team club group
  - id: building-rep
    offered_as: 楼栋长 楼长
    zh: 楼长 楼栋长 单元长 当网格员 兼职网格员 居民代表 业委会
    en: representative block-leader floor-captain
  - id: donating
    offered_as: 捐东西 捐赠
    zh: 捐 捐赠 捐献 捐东西 捐衣服 捐书 捐款 捐钱 旧衣服 旧衣 旧书 旧家具 旧玩具 旧家电 旧物 闲置 不要的 用不着 用不上 穿不了 穿不下 送人 回收 废品 棉袄 旧被子 旧鞋 扔了可惜 舍不得扔 送给有需要 给需要的人 爱心捐 捐出 捐物 捐点 旧书本 旧电器 二手衣 童装 穿小了 断舍离 淘汰 多出来 送出去 白送 不穿的 不穿了 不用的 不看的书 扔了怪可惜 给谁用 谁需要 谁要 给穷人 给困难 给山区 旧棉衣 旧棉被 旧大衣 旧童车 九成新 还能用 还能穿
    en: donate donation give-away old-clothes unwanted charity used-clothes hand-me-down second-hand
    hints: 旧 clothes
    pairs:
      - 衣服 棉袄 被子 书 玩具 家具 旧 clothes coats books toys furniture + 不要 捐 送 处理 多余 用不 穿不 give donate
      - 不穿 不用 不要 旧 + 给谁 给人 送谁 可惜 放哪
  - id: donation-record
    offered_as: 捐的东西去哪
    zh: 捐款去向 捐赠公示 捐到哪 捐给谁 捐的东西
    en: donation-record
    hints: 去向
  - id: sponsoring
    offered_as: 我能出场地 赞助 合伙
    zh: 赞助 合作 提供场地 出场地 提供设备 共建 合伙 空房 空场地 有空房间 有场地 有间空 可以借给
    en: sponsor partner partnership offer-space offer-venue
    hints: 提供
    pairs:
      - 我有 我家有 我们有 + 空屋 空房 场地 设备 音响
  - id: resources
    offered_as: 帮我找 谁能帮什么
    zh: 找帮手 借设备 借音响 音响 桌椅 帐篷 资源
    en: resources speakers sound-system
  - id: wishes
    offered_as: 微心愿 心愿
    zh: 心愿 愿望 许愿 圆梦 梦想 认领 想要一个 想要个 盼着有 小心愿 圆个梦
    en: wish dream
    pairs:
      - 孩子 娃 老人 + 想要 盼着 一直想
  - id: suggestions
    offered_as: 建议 提件事 意见征集 议事
    zh: 建议 提建议 意见 提意见 想法 点子 提议 反馈 反映 商量 讨论 议事 投票 表决 居民会议 业主大会 征集 提个醒 提个建议 有个想法 出主意 献策 建言 说两句 改进 提点意见 提个意见 我觉得应该 大家商量 大伙商量 议一议 征求意见 我的看法 不同意 反对
    en: suggestion suggest idea feedback opinion proposal vote discuss residents-meeting
  - id: complaints
    offered_as: 投诉 留言
    zh: 投诉 举报 不满意 态度 态度差 态度不好 服务差 没人理 不作为 推诿 告状 信访 踢皮球 甩脸 爱答不理 敷衍 不负责 没人解决 一直拖 乱收费 讨个说法 找领导 脸难看 不搭理人 凶我 骂我 不给办 不办事 来回跑 白跑 没人管事 磨洋工 太慢 差劲
    en: complain complaint rude unhappy-service dissatisfied bad-service unhelpful grievance
    hints: report
    pairs:
      - 网格员 工作人员 社区 物业 服务 staff worker + 投诉 态度 不满 差 complain rude
  - id: thanks
    offered_as: 表扬 感谢
    zh: 表扬 感谢 谢谢 道谢 点赞 好评 锦旗 感谢信 夸 好人好事 夸夸 多亏 感激 致谢 表彰 热心肠 写表扬 太感谢 谢谢他 谢一下 谢一声 道个谢 夸一夸 夸一下 送锦旗 真不错 帮了大忙 好心人
    en: thank thanks praise compliment grateful appreciate
    pairs:
      - 网格员 工作人员 师傅 社区 服务 staff worker + 表扬 感谢 谢谢 真好 很好 thank praise
      - 点 + 赞
  - id: community-worker
    offered_as: 网格员 居委会
    zh: 网格员 居委会 社区电话 社区干部 社区主任 书记 社工 街道办 负责人 谁负责 谁管 归谁管 找谁 联系方式 电话号码 联系社区 管家 居委 村委 片长 网格长 包片 管我们楼 主任 社区的人 办公电话 哪个管 谁在管 归哪管 管我们的 管这片 管事的 片区 找居委 找社区 社区号码
    en: community-worker grid-worker grid-officer social-worker committee phone-number contact caseworker neighbourhood-committee block-manager looks-after-block
    hints: 社区 电话 联系
    pairs:
      - who + looks-after responsible in-charge
      - 管 负责 联系 + 我们楼 这栋楼 这片 我们院 我们小区 我们单元
  - id: call-back
    offered_as: 联系我 回电话 留言
    zh: 回电话 回电 给我打电话 打电话给我 联系我 回个电话
    en: call-back callback
  - id: home-call
    offered_as: 来我家 定期看望 常来看看 联系我
    zh: 来我家 到我家 来家坐坐 家访 走访 上门谈 上门服务 上门办 上门办理 请人上门
    en: come-see home-visit
  - id: message
    offered_as: 留言
    zh: 留言 留话 捎话 留个言 带个话 写给 听不见 聋
    en: message leave-note deaf english speak-english english-speaking english-speaker
    hints: 耳背 耳朵不好 听不清

  # The kiosk itself
  - id: my-tickets
    offered_as: 查进度
    zh: 签到 报到 小票 小票丢 票丢 单子丢 凭条 回执 单号 编号 进度 查询 查结果 办到哪 办得怎么样 办好了吗 办好没 处理了吗 处理结果 还没回复 没回音 没消息 催一下 我的预约 查预约 取消 取消预约 退订 改时间 改期 改约 去不了 不去了 撤回 补打 打分 办完了吗 修好了吗 有结果 啥时候来 还没人来 票没了 票找不到 小票找不到 纸条丢 忘了编号 不想去了 退掉 单据 票据 凭证 条子 取号单 受理号 工单 到哪一步 啥进展 有信了吗 没下文 没动静了 石沉大海 催催 催办 改个时间 换个时间 约错 不来了 约的几点 约的哪天 咋还没来 怎么还没来 还没修 还没办 还不来 办没办 修没修 到哪步 有回音 回话了吗 有人管了吗 不想约 不约了 改天 换一天 改日子 约上没 约上了吗
    en: check-in lost-ticket lost-slip lost-receipt ticket receipt track status progress cancel reschedule booking reservation follow-up reference-number stub confirmation postpone
    hints: 上次 查查 查一下
    pairs:
      - 报的 提的 报修 申请 反映 预约 约的 约了 上次 request report booking repair application + 怎么样 咋样 结果 进展 到哪 没人来 查 取消 改 好了没 happened status check cancel change
  - id: kiosk-help
    offered_as: 叫人帮我 留言
    zh: 人工 人工服务 找工作人员 客服 有人吗 来个人 不会操作 不会弄 机器不会用 不会用机器 值班 真人 活人 转人工 找个真人 服务员 店员 叫人 喊人 叫个人 来人 教我用 不会点 不会按 不会打字 搞不懂 看不懂 帮我操作
    en: human real-person assistant attendant use-kiosk operator receptionist live-person speak-staff
    hints: 不会用 工作人员 help staff
    pairs:
      - 机器 屏幕 这个 machine screen kiosk + 不会 不懂 教我 confusing understand
  - id: opening-hours
    offered_as: 开门时间
    zh: 上班吗 开门吗 上不上班 开不开门 办公时间 工作时间 服务时间 办事时间 午休时间 中午休息 下班了吗 上班 下班 几点到几点 中心地址 服务中心电话 咨询电话 值班电话 中午有人 周末有人 党群服务中心 社区服务中心
    en: opening-hours office-hours
    hints: 地址
    pairs:
      - 周末 周六 周日 周天 星期六 星期天 星期日 礼拜天 双休日 中午 节假日 国庆 + 上班 开门 有人 办公 能办 值班 休息 开放
      - 几点 什么时候 啥时候 + 上班 下班 开门 关门
  - id: small-print
    offered_as: 大字 读出 高对比
    zh: 字太小 字小 看不清字 看不清 字大 大字 放大 字体 念给我 读给我 不认字 字看不见 字调大 调大 字号 语音播报 读出来 念出来 朗读 字大点 字大一点 字太细 瞅不清 瞧不清 看不见字 屏幕看不清
    en: text-small bigger-text large-print font read-aloud zoom magnify enlarge cant-see
  - id: low-screen
    offered_as: 够不着
    zh: 坐轮椅
    en: use-wheelchair
  - id: notices
    offered_as: 公告
    zh: 通知 公告 告示 最新消息 有啥通知 新消息 告示栏 布告 公示
    en: notice announcement news bulletin

  # The kiosk's voice
  - id: louder
    offered_as: 声音大一点
    zh: 声音大一点 声音再大
    en: louder
    pairs:
      - 声音 音量 语音 喇叭 volume sound voice + 大一点 大点 大些 调大 开大 调高 加大 太小 太轻 up increase quiet low
  - id: quieter
    offered_as: 声音小一点
    zh: 声音小一点 声音再小
    en: quieter
    pairs:
      - 声音 音量 语音 volume sound voice + 小一点 小点 小些 调小 关小 调低 关掉 down lower reduce
      - 机器 屏幕 朗读 语音 音量 kiosk machine volume + 太吵 太响 太大 loud

  # Often asked for, and seldom offered. Until an item serves one, the search says that the station lacks it.
  - id: table-tennis
    offered_as: 乒乓
    zh: 乒乓球 打乒乓 打乒乓球 乒乓 球拍
    en: ping-pong pingpong table-tennis
  - id: ball-games
    offered_as: 球场 球馆 羽毛球 篮球
    zh: 打球 羽毛球 打羽毛球 篮球 打篮球 篮球场 足球 踢球 网球 排球 门球 台球 桌球 保龄球 高尔夫 球场 球馆
    en: badminton basketball football soccer tennis volleyball billiards snooker bowling golf
  - id: swimming
    offered_as: 游泳
    zh: 游泳 学游泳 游泳池 游泳馆 游泳课 泳池 温泉 桑拿 汗蒸
    en: swim swimming swimming-pool swimming-lessons sauna spa
  - id: yoga
    offered_as: 瑜伽
    zh: 瑜伽 瑜伽课 普拉提
    en: yoga yoga-class pilates
  - id: other-sports
    offered_as: 跆拳道 滑冰 攀岩
    zh: 跆拳道 空手道 拳击 散打 滑冰 溜冰 轮滑 滑雪 攀岩 骑马 钓鱼竿 去钓鱼 射箭 钓鱼 滑板场 划船 卡丁车 飞镖 玩滑板 学滑板
    en: taekwondo karate boxing judo skating skiing climbing fishing archery kayak skateboard horse-riding
  - id: card-games
    offered_as: 棋牌室 麻将
    zh: 麻将 打麻将 搓麻 麻将桌 麻将馆 棋牌室 打牌 扑克 打扑克 斗地主 掼蛋 桥牌 三缺一 牌友 麻友 牌搭子 打升级 打长牌 牌九
    en: mahjong poker play-cards card-game bingo
  - id: cinema
    offered_as: 电影
    zh: 电影 看电影 放电影 电影院 电影票
    en: movie film cinema
  - id: karaoke
    offered_as: 卡拉ok k歌
    zh: 卡拉ok k歌 ktv 歌厅 唱k 唱卡拉 卡拉 练歌房
    en: karaoke ktv
  - id: gaming
    offered_as: 网吧 电竞
    zh: 网吧 游戏厅 电竞 游戏机 剧本杀
    en: internet-cafe arcade-games play-video-games
  - id: matchmaking
    offered_as: 相亲 婚介
    zh: 相亲 找对象 介绍对象 找老伴 婚介 征婚 红娘 介绍个对象 找个对象 找媳妇 找女朋友 找男朋友 说媒 媒人 说个亲 脱单 再婚 对象
    en: dating matchmaking matchmaker girlfriend boyfriend find-wife find-husband
    pairs:
      - 介绍 找 + 对象 女朋友 男朋友
  - id: weddings
    offered_as: 结婚登记 婚姻登记 婚庆
    zh: 结婚登记 登记结婚 婚姻登记 结婚证 领结婚证 离婚证 婚庆 婚纱 司仪 办婚礼 结婚 领证 办结婚 办离婚 离婚登记 协议离婚 离婚手续 民政局 补结婚证 婚检
    en: marriage-registration marriage-certificate marriage-licence marriage-license get-married register-marriage wedding
  - id: photographs
    offered_as: 照相 证件照
    zh: 证件照 拍证件照 照相 照相馆 寸照 一寸照 洗照片 冲印 全家福 遗像 拍照片 照张相 拍张照 两寸照 二寸照 寸照片 登记照 拍个照 冲洗照片 打照片
    en: passport-photo id-photo photo-booth photo-studio print-photo photo-taken
    pairs:
      - 拍 照 take + 证件照 寸照 一寸 两寸 二寸 photo
  - id: posting
    offered_as: 寄件 邮政
    zh: 包裹 寄快递 寄个快递 发快递 寄包裹 寄东西 寄信 寄件 快递柜 快递点 菜鸟 邮局 邮寄 邮票 退货 寄个包裹 寄个东西 寄封信 寄回老家 寄回去 寄出去 寄衣服 寄特产 寄文件 邮东西 邮包裹 顺丰 发货 信封 明信片 汇钱回家
    en: parcel package post-office send-parcel send-package post-letter mail-letter mail-package post-parcel postage parcel-locker send-letter ship-package stamps envelope postcard
    pairs:
      - 寄 邮寄 send post mail ship + 快递 包裹 老家 东西 特产 文件 衣服 parcel package letter
  - id: travel-papers
    offered_as: 出入境 护照
    zh: 护照 办护照 签证 办签证 通行证 港澳通行证 出入境 出国 移民 留学 台湾通行证 港澳 港澳签注 换护照
    en: passport renew-passport visa visa-extension immigration work-permit
  - id: driving
    offered_as: 驾驶证 驾照 车管
    zh: 驾照 驾驶证 考驾照 学车 学开车 驾校 行驶证 车辆年检 验车 违章 罚单 交罚款 违章罚款 交通罚款 车险 车管所 换驾照 年检 汽车上牌 汽车过户
    en: driving-licence driving-license drivers-license drivers-licence driving-lessons driving-test learn-drive licence-plate license-plate parking-fine traffic-fine car-insurance
  - id: e-bike-plate
    offered_as: 电动自行车登记 电动车上牌
    zh: 上牌 上牌照 车牌 牌照 电动车牌 电瓶车牌 电动车登记 电动车过户
    en: e-bike-plate register-e-bike
    pairs:
      - 电动车 电瓶车 电动自行车 电车 + 上牌 牌照 挂牌 登记 过户 换牌 上户
  - id: cars
    offered_as: 洗车 汽修
    zh: 洗车 修汽车 汽车保养 汽车充电 换机油 加油站 汽油 租车 买车 二手车 拖车 代驾 加油 搭电 汽车没电 电动汽车 新能源车 借车 借辆车 货车 三轮车
    en: car-wash wash-car car-repair fix-car petrol gas-station rent-car car-rental hire-car buy-car tow jump-start ev-charger electric-car
    pairs:
      - 电动车 电瓶车 汽车 摩托车 scooter car motorbike + 卖 买辆 二手 上保险 年检 sell
  - id: transport
    offered_as: 公交 地铁 订票
    zh: 公交 公交车 几路车 地铁 火车 高铁 火车票 高铁票 车票 汽车票 机票 飞机票 订票 买票 机场 出租车 叫出租 公交卡充值 租自行车 借自行车 借电动车 租电动车 公交卡没钱 公交卡余额 充公交卡 地铁卡 抢票 退票 改签 长途车 大巴 班车 末班车 坐几路 叫个车 叫辆车 打个车 拼车 顺风车 公交卡 借单车 租单车 借辆自行车 借辆电动车 抢张票 买张票 火车站 汽车站 高铁站
    en: bus subway metro train train-ticket bus-ticket plane-ticket flight airport taxi cab rent-bike bike-rental borrow-bike bus-timetable bus-times call-taxi coach-ticket bus-card metro-card travel-card borrow-bicycle rent-bicycle
    pairs:
      - 公交站 地铁站 车站 bus-stop + 在哪 哪里 怎么走 怎么去 多远 where nearest
      - 充 充值 top-up + 公交卡 地铁卡 bus-card
      - 公交卡 地铁卡 交通卡 + 没钱 余额 充钱 充值 丢了
      - 借 租 borrow rent hire + 自行车 单车 电动车 电瓶车 三轮 bike bicycle scooter
  - id: travel
    offered_as: 旅游 住宿
    zh: 旅游 旅行 旅行社 跟团 酒店 宾馆 旅馆 民宿 订酒店 门票 住宿 住一晚 住店 招待所 钟点房 一日游 旅游团 景点 在这住 在这过夜 住一宿 借宿 留宿
    en: hotel hostel travel-agency tour sightseeing book-hotel bed-night place-stay stay-overnight
  - id: banking
    offered_as: 银行网点 取款
    zh: 银行 取钱 取款 取现 取现金 存钱 存款 取款机 atm 换零钱 换钱 外币 换外汇 美元 办银行卡 办信用卡 换硬币 存折 炒股 股票 基金 买保险 房贷 黄金 现金 提现 提款 提款机 取点钱 取工资 换点零钱 破零钱 破钱 零钱 存定期 办存折 借点钱 换新钱
    en: bank atm cash withdraw-money cash-machine exchange-money currency bank-account stocks mortgage buy-insurance withdraw change-money money-transfer
  - id: taxes
    offered_as: 报税 发票
    zh: 个税 退税 交税 发票 开发票
    en: tax tax-return invoice
  - id: notary
    offered_as: 公证
    zh: 公证 公证处 做公证 遗嘱公证 委托公证 继承公证 房产公证
    en: notary notarise notarize
  - id: phone-shop
    offered_as: 修手机 修电脑
    zh: 修手机 手机维修 修电脑 电脑维修 贴膜 换屏 碎屏 买手机 手机卡 电话卡 办手机卡 宽带 装宽带 重装系统 卖手机 二手手机 手表电池 屏碎 屏幕碎 屏摔 手机摔 手机进水 手机坏 手机黑屏 电脑坏 换手机电池 手机壳 耳机 补卡 换套餐 携号转网 长途电话 公用电话 借电话 借手机 座机
    en: phone-repair repair-phone fix-phone fix-laptop laptop-repair computer-repair fix-computer cracked-screen sim sim-card broadband buy-phone screen-cracked screen-broken broken-phone phone-case earphones headphones payphone borrow-phone
    pairs:
      - 手机 电脑 屏幕 phone laptop computer + 摔坏 摔碎 碎了 进水 维修 cracked smashed repair
      - 手机 电脑 平板 phone laptop + 修一下 修修 能修 开不了机 黑屏 掉水里 fix
  - id: dentist
    offered_as: 牙科 看牙
    zh: 牙科 牙医 看牙 拔牙 补牙 洗牙 镶牙 种牙 假牙 种植牙 牙套 装假牙 配假牙 牙掉 蛀牙 虫牙 智齿 根管 牙齿
    en: dentist dental denture tooth-extraction filling braces teeth
    pairs:
      - 补 拔 镶 洗 种 + 颗牙 牙齿 门牙 大牙
  - id: optician
    offered_as: 配镜 验光
    zh: 配眼镜 验光 配镜 眼镜店 隐形眼镜 修眼镜 配老花镜 借老花镜 借眼镜 借副眼镜 眼镜腿 眼镜坏 镜片 镜框 老花镜 放大镜
    en: optician new-glasses buy-glasses contact-lenses reading-glasses fix-glasses magnifying-glass
    pairs:
      - 配 买 修 + 眼镜 老花镜
      - 借 忘带 没带 borrow forgot + 眼镜 老花镜 glasses
  - id: hospital-care
    offered_as: 献血 核酸 产检
    zh: 献血 核酸 做核酸 产检 孕检 做b超 做ct 整容 医美 亲子鉴定 月嫂 坐月子 月子中心 打点滴 挂水 吊水 吊针 输液 挂吊瓶 吸氧 氧气瓶 制氧机 验孕 入职体检 打针的地方 拍x光 验孕棒
    en: donate-blood blood-donation give-blood covid-test pcr ultrasound prenatal plastic-surgery iv-drip oxygen pregnancy-test
  - id: health-certificate
    offered_as: 健康证
    zh: 健康证 健康证明 从业体检 餐饮体检
    en: health-certificate
  - id: beauty
    offered_as: 美容 美甲
    zh: 美容 美容院 美甲 化妆 纹身 纹眉 打耳洞 做脸 做指甲 做美甲 祛斑 种睫毛 采耳 掏耳朵 假发 按摩椅 足浴 洗脚城
    en: beauty-salon facial makeup tattoo piercing nail-art wig waxing massage-chair
  - id: dry-cleaning
    offered_as: 干洗 洗衣房
    zh: 干洗 干洗店 洗衣店 洗衣房 自助洗衣 熨衣服 洗鞋 擦鞋 烘干机 烘被子 烘衣服 烘鞋 吹风机 电吹风 熨斗 烫衣服 洗羽绒服 弹棉花 弹被子 公用洗衣机 共享洗衣机 用洗衣机 洗衣机用 借洗衣机 地方洗衣服 投币洗衣 投币洗衣机 自助洗衣机
    en: dry-cleaning dry-cleaner laundromat launderette ironing hair-dryer tumble-dryer iron-clothes coin-laundry
    pairs:
      - 被子 被褥 鞋 床单 quilt duvet shoes + 烘干 烘一下 烘烘 dry
  - id: languages
    offered_as: 英语课 英语角 外语课 翻译服务
    zh: 学英语 英语课 英语班 英语角 学外语 学日语 学普通话 翻译 雅思 编程 奥数 考研 学韩语 学法语 学拼音 英语培训 英语辅导
    en: learn-english english-class english-lessons learn-chinese chinese-class chinese-lessons mandarin-class mandarin-lessons translator translation interpreter coding programming learn-japanese learn-korean learn-french learn-mandarin
  - id: estate-agent
    offered_as: 房屋中介 租售
    zh: 买房 卖房 二手房 房价 房源 看房 出租房子 租房子 装修公司 装修设计 搬家公司 找房子住 租个房 租间房 租单间 单间 招租 房子出租 找室友 刷墙 粉刷 贴瓷砖 铺地板
    en: buy-house buy-flat buy-apartment sell-house sell-flat estate-agent realtor rent-apartment rent-flat moving-company room-rent flatmate roommate
  - id: refreshments
    offered_as: 咖啡 售货机
    zh: 咖啡 奶茶 啤酒 白酒 买酒 香烟 买烟 打火机 吸烟室 吸烟区 冰淇淋 雪糕 售货机 点外卖 订蛋糕 鲜花 花店 酒吧 烧烤 火锅 买饮料 可乐 汽水 红牛 冰棍 冰棒 零食 抽烟 抽根烟 抽支烟 借个火 买包烟 贩卖机 汉堡 披萨 生日蛋糕 买花 买束花
    en: coffee bubble-tea beer wine cigarette lighter smoking-area ice-cream vending pizza burger florist pub barbecue hotpot soda cola energy-drink smoke-break buy-flowers birthday-cake somewhere-smoke place-smoke smoking-room
  - id: lottery
    offered_as: 彩票
    zh: 彩票 买彩票 双色球 刮刮乐 算命 看风水 算卦
    en: lottery lottery-ticket fortune-teller horoscope
  - id: worship
    offered_as: 寺庙 教堂
    zh: 寺庙 烧香 教堂 清真寺 做礼拜 拜佛 上香 念经 祷告 礼拜堂
    en: church mosque temple pray prayer
  - id: forecast
    offered_as: 天气预报
    zh: 天气预报 明天天气 今天天气 天气怎么样 天气咋样 多少度 气温
    en: weather-forecast weather-tomorrow weather-today forecast
  - id: scrap
    offered_as: 废品回收 回收站
    zh: 卖废品 收废品 废品站 回收站 卖破烂 收破烂 卖纸箱 卖纸壳 卖纸板 卖废纸 卖瓶子 卖旧报纸 卖废铁 卖旧家电 以旧换新 当铺 古董
    en: sell-scrap scrap-metal sell-cardboard sell-bottles pawn antique
    pairs:
      - 纸箱 纸壳 纸板 废品 废纸 瓶子 报纸 破烂 易拉罐 旧家电 cardboard bottles cans + 卖钱 换钱 卖掉 想卖 能卖 收不收 回收 sell
  - id: riding-gear
    offered_as: 头盔
    zh: 头盔 借头盔 安全帽 挡风被 外卖箱 保温箱 手机支架 车锁 反光衣 工服
    en: helmet borrow-helmet bike-lock phone-holder delivery-box
  - id: equipment-hire
    offered_as: 婴儿车 相机 露营
    zh: 婴儿车 借婴儿车 安全座椅 借相机 照相机 摄像机 无人机 借电脑 笔记本电脑 露营 睡袋 折叠床 行军床 借被子 借西装 借礼服 吸尘器 借吸尘器 缝纫机 小推车 手推车 平板车 拉货车 望远镜
    en: stroller pushchair car-seat borrow-camera drone borrow-laptop camping sleeping-bag camp-bed borrow-suit trolley vacuum-cleaner sewing-machine
  - id: stationery
    offered_as: 便民文具 卫生巾
    zh: 作业本 笔芯 胶水 订书机 卫生巾 姨妈巾 避孕套 安全套 牙刷 牙膏 买文具 借支笔 借笔 圆珠笔 签字笔 纸巾 餐巾纸 湿巾 塑料袋 一次性筷子
    en: stationery stapler glue tampon sanitary-pad sanitary-towel condom toothbrush toothpaste borrow-pen tissues plastic-bag
  - id: public-shower
    offered_as: 淋浴间 澡堂
    zh: 淋浴间 淋浴房 公共浴室 澡堂子 洗浴中心 冲个澡 冲个凉 更衣室 换衣服的地方 热水澡 洗热水澡 洗澡的地方 地方洗澡 洗澡间
    en: public-shower shower-room shower-facilities bathhouse locker-room
    pairs:
      - 在这 这里 这儿 驿站 站里 here + 冲凉 洗澡 冲澡 淋浴 shower
  - id: engraving
    offered_as: 刻章 修表
    zh: 刻章 刻个章 刻印章 印名片 做招牌 裱画 装裱 修手表 修钟表 修首饰 打首饰 调琴
    en: engraving business-cards picture-framing watch-repair fix-watch jeweller jewelry
  - id: outings
    offered_as: 动物园 博物馆
    zh: 动物园 博物馆 游乐园 海洋馆 水上乐园 演唱会 球赛 看球 世界杯 密室逃脱 蹦床 蹦迪 采摘 农家乐
    en: zoo museum theme-park aquarium nightclub escape-room trampoline
  - id: parcel-keeping
    offered_as: 代收快递 快递代收 快递柜
    zh: 代收 代收快递 快递代收 存快递 放快递 快递寄存 寄存快递 快递存 代收点 丰巢 取件码
    en: hold-parcel keep-parcel receive-parcel parcel-pickup parcel-collection leave-parcel hold-package receive-package
    pairs:
      - 快递 包裹 parcel package + 放这 存这 寄到这 送到这 放你们 暂存 寄存 hold keep
